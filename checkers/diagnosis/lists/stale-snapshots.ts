// A transaction can be stale although each of its reads is recent for its own key: it misses an
// append on which a transaction that had already completed depends.

import { appendGraph } from '../../elle/append-graph.ts';
import { appendOrders } from '../../elle/append-orders.ts';
import { type EdgeList, RW } from '../../elle/edge-list.ts';
import { OK, type TransactionTable } from '../../elle/transactions.ts';
import type { Assumption } from './edits.ts';
import { evidenceOf, keyOf, nameOf, valuesOf } from './evidence.ts';
import { operationOf } from './observations.ts';

/** `repaired` is the table under the other assumptions. */
export function staleSnapshots(
  table: TransactionTable,
  repaired: TransactionTable,
  isSerializable: boolean,
): Assumption[] {
  const { mops } = repaired;
  const orders = appendOrders(repaired);
  const { edges } = appendGraph(repaired, orders);
  // Only in a serial order does an anti-dependency show which transaction committed first.
  const dependent = firstDependents(repaired, isSerializable ? edges : edges.without(RW));
  const assumptions: Assumption[] = [];
  for (let mop = 0; mop < mops.count; mop++) {
    if (orders.isPrefix[mop] !== 1) continue;
    const key = mops.key[mop]!;
    const version = orders.orderStart[key]! + mops.lists.lengthOf(mop);
    const next = version < orders.orderStart[key + 1]! ? orders.versions[version]! : -1;
    if (next < 0 || mops.txn[next] === mops.txn[mop]) continue;
    const txn = dependent[mops.txn[next]!]!;
    if (txn < 0 || repaired.completed[txn]! > repaired.invoked[mops.txn[mop]!]!) continue;
    const [read, missed] = [operationOf(table, mop), operationOf(table, next)];
    // The reader of an append that came later is not stale: another one on the cycle is.
    if (missed.invoked > table.completed[txn]!) continue;
    const witness = operationOf(table, table.firstMop[txn]!);
    assumptions.push({
      hypotheses: ['stale-read'],
      assumption:
        `the read of ${keyOf(table, read)} by ${nameOf(table, read)} was stale: it lacks ` +
        `${valuesOf(table, [missed])}, which took effect before ${nameOf(table, witness)} completed`,
      ...evidenceOf(table, read, missed, witness),
      edits: [{ kind: 'backdate', txn: read.txn, before: witness.completed }],
    });
  }
  return assumptions;
}

/** For each transaction, the first one to complete among itself and all that depend on it, or -1. */
function firstDependents({ count, outcome }: TransactionTable, edges: EdgeList): Int32Array {
  const { start, to } = edges.reversed().adjacency(count);
  const first = new Int32Array(count).fill(-1);
  // Transactions are numbered in the order of completion.
  for (let txn = 0; txn < count; txn++) {
    const pending = outcome[txn] === OK ? [txn] : [];
    for (const one of pending) {
      if (first[one] !== -1) continue;
      first[one] = txn;
      for (let edge = start[one]!; edge < start[one + 1]!; edge++) pending.push(to[edge]!);
    }
  }
  return first;
}
