// Why one list-append transaction precedes another, read off the version orders again.

import type { Json } from '../../src/base/json.ts';
import { appendOfSlot, slotBefore, slotOfRead, writerOfRead } from './append-graph.ts';
import type { AppendOrders } from './append-orders.ts';
import { RW, WR, WW } from './edge-list.ts';
import { mopsOf } from './excerpt.ts';
import type { EdgeReason, ExplainEdge } from './explain.ts';
import { show, showEnd, showKey } from './findings.ts';
import { WRITE } from './micro-ops.ts';
import { opIndex, recordedMops, type TransactionTable } from './transactions.ts';

/** Explains the edges that appendGraph makes. */
export function appendExplainer(table: TransactionTable, orders: AppendOrders): ExplainEdge {
  return ({ from, to, relation, span }, first, second) => {
    if (span !== undefined) {
      return relation === RW
        ? missedAppend(table, ...span, first, second)
        : laterAppend(table, orders, ...span, first, second);
    }
    const evidence =
      relation === WW
        ? explainOverwrite(table, orders, from, to, first, second)
        : relation === WR
          ? explainRead(table, orders, from, to, first, second)
          : relation === RW
            ? explainMissed(table, orders, from, to, first, second)
            : undefined;
    if (evidence === undefined) throw new Error('an edge of the graph has no reason');
    return evidence;
  };
}

function valueAppendedBy(table: TransactionTable, append: number): Json {
  const txn = table.mops.txn[append]!;
  const recorded = recordedMops(table, txn)[append - table.firstMop[txn]!];
  return (recorded as readonly Json[])[2]!;
}

function explainOverwrite(
  table: TransactionTable,
  orders: AppendOrders,
  from: number,
  to: number,
  first: string,
  second: string,
): EdgeReason | undefined {
  const { mops } = table;
  for (const append of mopsOf(table, to)) {
    if (mops.kind[append] !== WRITE) continue;
    const before = appendOfSlot(orders, mops.key[append]!, slotBefore(table, orders, append));
    if (before < 0 || mops.txn[before] !== from) continue;
    return laterAppend(table, orders, before, append, first, second);
  }
  return undefined;
}

function laterAppend(
  table: TransactionTable,
  { longest, position }: AppendOrders,
  before: number,
  append: number,
  first: string,
  second: string,
): EdgeReason {
  const { mops } = table;
  const [from, to] = [mops.txn[before]!, mops.txn[append]!];
  const [value, nextValue] = [valueAppendedBy(table, before), valueAppendedBy(table, append)];
  const key = mops.keys[mops.key[append]!]!;
  const appended = `${second} appended ${show(nextValue)} to key ${showKey(key)}`;
  const shows = longest[mops.key[append]!]!;
  const witness = shows < 0 ? to : mops.txn[shows]!;
  const seenBy =
    witness === from || witness === to ? '' : `, as read by #${opIndex(table, witness)}`;
  const after = position[append] === position[before]! + 1 ? 'right after' : 'after';
  const text =
    position[append]! < 0
      ? `${appended}, which no transaction read, so it came after ${first}'s append of ` +
        `${show(value)}, the last element observed${seenBy}`
      : `${appended} ${after} ${first} appended ${show(value)}${seenBy}`;
  return { text, key, value, nextValue, ...(seenBy === '' ? {} : { witness }) };
}

function explainRead(
  table: TransactionTable,
  orders: AppendOrders,
  from: number,
  to: number,
  first: string,
  second: string,
): EdgeReason | undefined {
  const { mops } = table;
  for (const read of mopsOf(table, to)) {
    if (orders.counts[read] === 0 || writerOfRead(table, orders, read) !== from) continue;
    const list = mops.lists.of(read);
    const value = list[list.length - 1]!;
    const key = mops.keys[mops.key[read]!]!;
    return {
      text: `${second} saw ${first}'s append of ${show(value)} to key ${showKey(key)}`,
      key,
      value,
      nextValue: list,
    };
  }
  return undefined;
}

function explainMissed(
  table: TransactionTable,
  orders: AppendOrders,
  from: number,
  to: number,
  first: string,
  second: string,
): EdgeReason | undefined {
  const { mops } = table;
  const reads = mopsOf(table, from).filter((mop) => orders.counts[mop] === 1);
  for (const append of mopsOf(table, to)) {
    if (mops.kind[append] !== WRITE) continue;
    const slot = slotBefore(table, orders, append);
    const read = reads.find(
      (mop) => mops.key[mop] === mops.key[append] && slotOfRead(table, orders, mop) === slot,
    );
    if (read !== undefined) return missedAppend(table, read, append, first, second);
  }
  return undefined;
}

function missedAppend(
  table: TransactionTable,
  read: number,
  append: number,
  first: string,
  second: string,
): EdgeReason {
  const { mops } = table;
  const value = mops.readNull[read] === 1 ? null : mops.lists.of(read);
  const nextValue = valueAppendedBy(table, append);
  const key = mops.keys[mops.key[append]!]!;
  return {
    text:
      `${first} did not see ${second}'s append of ${show(nextValue)} to key ${showKey(key)}: ` +
      `it read ${showEnd(value)}`,
    key,
    value,
    nextValue,
  };
}
