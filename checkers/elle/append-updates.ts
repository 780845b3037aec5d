// Updates that were lost or that build on what never happened, list-append. Counterpart:
// elle.txn/lost-update-cases and elle.list-append/dirty-update-cases.
//
//   lost-update   two transactions read x = [1] and then both append to x: one of them did not
//                 see the other
//   dirty-update  the append of 1 failed, yet a committed transaction's append of 2 comes after
//                 it in [1 2]

import { canonicalJson } from '../../src/base/json.ts';
import type { AppendOrders } from './append-orders.ts';
import { type Findings, listed, show, showKey, WITNESS_SIZE_MAX } from './findings.ts';
import { type MicroOpColumns, WRITE } from './micro-ops.ts';
import { FAIL, OK, opIndex, type TransactionTable } from './transactions.ts';

/** Adds lost-update. */
export function checkLostUpdates(
  table: TransactionTable,
  orders: AppendOrders,
  findings: Findings,
): void {
  const { mops } = table;
  const prefixStart = new Int32Array(mops.keys.length + 1);
  mops.keys.forEach((_, key) => {
    const top = orders.longest[key]!;
    prefixStart[key + 1] = prefixStart[key]! + 1 + (top < 0 ? 0 : mops.lists.lengthOf(top));
  });
  // The state that was read, as a number where it is a prefix of the version order, else as text.
  const firstReader = new Int32Array(prefixStart[mops.keys.length]!).fill(-1);
  const groups = new Map<number | string, number[]>();
  const unusual = new Map<string, number>();
  for (let mop = 0; mop < mops.count; mop += 1) {
    const read = readUpdatedBy(table, mop);
    if (read < 0) continue;
    const key = mops.key[mop]!;
    if (orders.isPrefix[read] === 1) {
      const state = prefixStart[key]! + mops.lists.lengthOf(read);
      const first = firstReader[state]!;
      if (first < 0) firstReader[state] = read;
      else addTo(groups, state, first, read);
      continue;
    }
    const state = `${key} ${canonicalJson(mops.lists.of(read))}`;
    const first = unusual.get(state);
    if (first === undefined) unusual.set(state, read);
    else addTo(groups, state, first, read);
  }
  for (const reads of groups.values()) addLostUpdate(table, reads, findings);
}

function addTo(
  groups: Map<number | string, number[]>,
  state: number | string,
  first: number,
  read: number,
): void {
  const group = groups.get(state);
  if (group === undefined) groups.set(state, [first, read]);
  else group.push(read);
}

/**
 * What a write builds on: the last read of its key before it, if an ok transaction had not written
 * the key before. Otherwise -1.
 */
export function readUpdatedBy(table: TransactionTable, write: number): number {
  const { mops } = table;
  if (mops.kind[write] !== WRITE || table.outcome[mops.txn[write]!] !== OK) return -1;
  const last = mops.previous[write]!;
  for (let before = last; before >= 0; before = mops.previous[before]!) {
    if (mops.kind[before] === WRITE) return -1;
  }
  return last;
}

/**
 * Whether a transaction still builds on a read when it writes the key for the last time: it may
 * have read a newer version of another one in between.
 */
export function isBuiltOn({ mops, firstMop }: TransactionTable, read: number): boolean {
  const key = mops.key[read]!;
  let own = -1;
  let isOther = false;
  for (let mop = read + 1; mop < firstMop[mops.txn[read]! + 1]!; mop += 1) {
    if (mops.key[mop] !== key) continue;
    if (mops.kind[mop] === WRITE) {
      if (isOther) return false;
      own = mop;
    } else if (own < 0) isOther ||= !showsSame(mops, read, mop);
    else isOther = lastCode(mops, mop) !== mops.code[own];
  }
  return true;
}

function showsSame(mops: MicroOpColumns, read: number, other: number): boolean {
  return (
    lastCode(mops, read) === lastCode(mops, other) &&
    (!mops.lists.has(read) || mops.lists.lengthOf(read) === mops.lists.lengthOf(other))
  );
}

/** Of what a read shows, the value that was written last. */
function lastCode({ lists, code, values }: MicroOpColumns, read: number): number {
  return lists.has(read) ? values.code(lists.lastOf(read)) : code[read]!;
}

function addLostUpdate(table: TransactionTable, all: readonly number[], findings: Findings): void {
  const { mops } = table;
  const reads = all.filter((read) => isBuiltOn(table, read));
  if (reads.length < 2) return;
  const ops = reads.map((read) => opIndex(table, mops.txn[read]!));
  const key = mops.keys[mops.key[reads[0]!]!]!;
  const list = mops.lists.of(reads[0]!);
  findings.add('lost-update', () => ({
    summary:
      `${listed(ops)} ${ops.length === 2 ? 'both' : 'all'} read ` +
      `${show(list)} in key ${showKey(key)} and then appended to it.`,
    key,
    ops: ops.slice(0, WITNESS_SIZE_MAX),
    details: { list },
  }));
}

/** Adds dirty-update, at most one per key. */
export function checkDirtyUpdates(
  table: TransactionTable,
  orders: AppendOrders,
  findings: Findings,
): void {
  const { mops } = table;
  mops.keys.forEach((key, id) => {
    let failed = -1;
    for (let i = orders.orderStart[id]!; i < orders.orderStart[id + 1]!; i += 1) {
      const append = orders.versions[i]!;
      if (append < 0) continue;
      const outcome = table.outcome[mops.txn[append]!];
      if (outcome === FAIL) failed = append;
      if (outcome !== OK || failed < 0) continue;
      const [dirty, clean] = [failed, append].map((mop) => opIndex(table, mops.txn[mop]!));
      findings.add('dirty-update', () => ({
        summary:
          `#${clean} committed an append to key ${showKey(key)} on top of an append by ` +
          `#${dirty}, which failed.`,
        key,
        ops: [dirty!, clean!],
      }));
      return;
    }
  });
}
