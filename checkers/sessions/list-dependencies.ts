// The same columns for lists. A list shows its whole past, so much more is known than of registers:
// who read a list read from whoever appended its last element, and the versions have an order.

import { checkAppendInternal } from '../elle/append-internal.ts';
import { type AppendOrders, appendOrders, happenedIn } from '../elle/append-orders.ts';
import { checkAppendReads } from '../elle/append-reads.ts';
import { Findings, showKey } from '../elle/findings.ts';
import { int32Column } from '../elle/large-columns.ts';
import { WRITE } from '../elle/micro-ops.ts';
import { FAIL, opIndex, type TransactionTable } from '../elle/transactions.ts';
import { type Dependencies, INITIAL, sessions } from './dependencies.ts';
import { ReadsAndWritesBuilder } from './reads-and-writes.ts';

/**
 * Reads the columns off a table of lists. Adds what no model allows, and how transactions
 * contradict themselves but for the `ignored` kinds.
 */
export function listDependencies(
  table: TransactionTable,
  findings: Findings,
  ignored: readonly string[],
): Dependencies {
  const { mops, count } = table;
  const orders = appendOrders(table);
  checkAppendReads(table, orders, findings);
  checkAgreement(table, orders, findings, ignored);
  const writerOfRead = (mop: number): number => {
    const place = orders.lastPosition[mop]!;
    const append = place < 0 ? -1 : orders.versions[orders.orderStart[mops.key[mop]!]! + place]!;
    return append < 0 ? INITIAL : mops.txn[append]!;
  };
  const happened = happenedIn(table, orders);
  const columns = new ReadsAndWritesBuilder(mops, count);
  const lastWriter = int32Column(mops.keys.length).fill(-1);
  for (let txn = 0; txn < count; txn += 1) {
    for (let mop = table.firstMop[txn]!; mop < table.firstMop[txn + 1]!; mop += 1) {
      const key = mops.key[mop]!;
      const hasWritten = lastWriter[key] === txn;
      if (mops.kind[mop] === WRITE) {
        lastWriter[key] = txn;
        if (!hasWritten) columns.addWrite(key);
      } else if (orders.counts[mop] === 1) {
        const writer = writerOfRead(mop);
        if (writer === txn) {
          if (!endsWithOwn(table, mop)) addMissingOwn(table, mop, findings);
          continue;
        }
        columns.addRead(key, writer, hasWritten);
      }
    }
    columns.end(txn);
  }
  return {
    table,
    count,
    keyCount: mops.keys.length,
    happened,
    ...sessions(table, happened),
    ...columns.build(),
    isCounted: (mop) => orders.counts[mop] === 1,
    writerOfRead,
    versions: versionsInOrder(table, orders, happened),
  };
}

function checkAgreement(
  table: TransactionTable,
  orders: AppendOrders,
  findings: Findings,
  ignored: readonly string[],
): void {
  const found = new Findings();
  checkAppendInternal(table, orders, found);
  for (const { kind, ...finding } of found.anomalies()) {
    if (!ignored.includes(kind)) findings.add(kind, () => finding);
  }
}

/** Whether a list that ends in an own element ends with all that its reader had appended so far. */
function endsWithOwn({ mops }: TransactionTable, read: number): boolean {
  const list = mops.lists.of(read);
  let place = list.length - 1;
  for (let before = mops.previous[read]!; before >= 0; before = mops.previous[before]!) {
    if (mops.kind[before] !== WRITE) continue;
    if (place < 0 || mops.values.code(list[place]!) !== mops.code[before]) return false;
    place -= 1;
  }
  return place < list.length - 1;
}

function addMissingOwn(table: TransactionTable, read: number, findings: Findings): void {
  const op = opIndex(table, table.mops.txn[read]!);
  const key = table.mops.keys[table.mops.key[read]!]!;
  findings.add('internal', () => ({
    summary: `#${op} read ${showKey(key)} without some of its own appends.`,
    key,
    ops: [op],
  }));
}

/** Who appended right before whom; what nobody saw comes after all that was seen. */
function versionsInOrder(
  table: TransactionTable,
  { orderStart, versions, position }: AppendOrders,
  happened: Uint8Array,
): Dependencies['versions'] {
  const { mops } = table;
  const pairs: { key: number; before: number; after: number }[] = [];
  const add = (key: number, first: number, second: number) => {
    const before = mops.txn[first]!;
    const after = mops.txn[second]!;
    if (before !== after) pairs.push({ key, before, after });
  };
  for (let key = 0; key < mops.keys.length; key += 1) {
    for (let slot = orderStart[key]! + 1; slot < orderStart[key + 1]!; slot += 1) {
      if (versions[slot - 1]! >= 0 && versions[slot]! >= 0) {
        add(key, versions[slot - 1]!, versions[slot]!);
      }
    }
  }
  for (let mop = 0; mop < mops.count; mop += 1) {
    const key = mops.key[mop]!;
    const last = orderStart[key + 1]! - 1;
    const isUnseen = mops.kind[mop] === WRITE && position[mop]! < 0;
    const txn = mops.txn[mop]!;
    if (!isUnseen || happened[txn] === 0 || table.outcome[txn] === FAIL) continue;
    if (last >= orderStart[key]! && versions[last]! >= 0) add(key, versions[last]!, mop);
  }
  return pairs;
}
