// One strongly connected component, renumbered from 0, with what the cycle search needs of it.

import { type Adjacency, PROCESS } from './edge-list.ts';
import type { OrderGraph } from './order-graph.ts';
import { OK, type TransactionTable } from './transactions.ts';

export interface LocalGraph {
  /** The transaction behind each local number. */
  readonly members: Int32Array;
  /** Edges out of local node n: start[n] up to start[n + 1]. A process edge is the last one. */
  readonly start: Int32Array;
  readonly to: Int32Array;
  readonly from: Int32Array;
  readonly relation: Uint8Array;
  /**
   * Edges into local node n, as numbers of edges: entering[enteringStart[n]] up to enteringStart[n
   * + 1].
   */
  readonly enteringStart: Int32Array;
  readonly entering: Int32Array;
  readonly realtime: RealTimeOrder | undefined;
}

/** Real-time edges are too many to list: a precedes b when completed[a] < invoked[b]. */
export interface RealTimeOrder {
  /** Position of the completion; 0x7fffffff when nothing is known to follow. */
  readonly completed: Int32Array;
  readonly invoked: Int32Array;
  /** Local nodes by ascending invocation; those without one come first, at -1. */
  readonly byInvocation: Int32Array;
  /**
   * If only immediate successors count: those of node n are byInvocation[from[n]] up to
   * byInvocation[to[n]].
   */
  readonly immediate: { readonly from: Int32Array; readonly to: Int32Array } | undefined;
}

/**
 * Which pairs of transactions get a real-time edge. `any`: all ordered pairs, which gives the
 * shortest cycles. `immediate`: only pairs with no transaction between them, as in Elle.
 */
export type RealTimeEdges = 'any' | 'immediate';

/** The same component, but in real time only immediate successors count. */
export function withImmediateTime(graph: LocalGraph): LocalGraph {
  const { realtime } = graph;
  if (realtime === undefined) return graph;
  return { ...graph, realtime: { ...realtime, immediate: immediateSuccessors(realtime) } };
}

/** `localOf` is scratch space of one entry per transaction, all -1; it is left as it was. */
export function localGraph(
  table: TransactionTable,
  data: Adjacency,
  order: OrderGraph,
  members: Int32Array,
  localOf: Int32Array,
  realTimeEdges: RealTimeEdges,
): LocalGraph {
  members.forEach((txn, local) => {
    localOf[txn] = local;
  });
  const capacity = members.reduce(
    (sum, txn) => sum + data.start[txn + 1]! - data.start[txn]! + 1,
    0,
  );
  const from = new Int32Array(capacity);
  const to = new Int32Array(capacity);
  const relation = new Uint8Array(capacity);
  const start = new Int32Array(members.length + 1);
  let count = 0;
  const add = (local: number, txn: number, kind: number): void => {
    if (txn < 0 || localOf[txn]! < 0) return;
    from[count] = local;
    to[count] = localOf[txn]!;
    relation[count] = kind;
    count += 1;
  };
  members.forEach((txn, local) => {
    for (let edge = data.start[txn]!; edge < data.start[txn + 1]!; edge += 1) {
      add(local, data.to[edge]!, data.relation[edge]!);
    }
    if (order.kind === 'process') add(local, order.after[txn]!, PROCESS);
    start[local + 1] = count;
  });
  for (const txn of members) localOf[txn] = -1;
  return {
    members,
    start,
    to: to.subarray(0, count),
    from: from.subarray(0, count),
    relation: relation.subarray(0, count),
    ...enteringEdges(to.subarray(0, count), members.length),
    realtime: order.kind === 'realtime' ? realTimeOrder(table, members, realTimeEdges) : undefined,
  };
}

function enteringEdges(to: Int32Array, nodeCount: number) {
  const enteringStart = new Int32Array(nodeCount + 1);
  for (let edge = 0; edge < to.length; edge += 1) enteringStart[to[edge]! + 1]! += 1;
  for (let n = 0; n < nodeCount; n += 1) enteringStart[n + 1]! += enteringStart[n]!;
  const next = enteringStart.slice();
  const entering = new Int32Array(to.length);
  for (let edge = 0; edge < to.length; edge += 1) {
    const target = to[edge]!;
    entering[next[target]!] = edge;
    next[target]! += 1;
  }
  return { enteringStart, entering };
}

function realTimeOrder(
  table: TransactionTable,
  members: Int32Array,
  edges: RealTimeEdges,
): RealTimeOrder {
  const completed = new Int32Array(members.length);
  const invoked = new Int32Array(members.length);
  members.forEach((txn, local) => {
    completed[local] = table.outcome[txn] === OK ? table.completed[txn]! : 0x7fffffff;
    invoked[local] = table.invoked[txn]!;
  });
  // An array sorts nearly sorted input in linear time; a typed array does not.
  const byInvocation = new Int32Array(
    [...members.keys()].sort((a, b) => invoked[a]! - invoked[b]!),
  );
  const order = { completed, invoked, byInvocation };
  return {
    ...order,
    immediate: edges === 'immediate' ? immediateSuccessors(order) : undefined,
  };
}

/**
 * Transactions invoked after a completion, but before any that was invoked after it completed in
 * its turn.
 */
function immediateSuccessors({
  completed,
  invoked,
  byInvocation,
}: Omit<RealTimeOrder, 'immediate'>): { from: Int32Array; to: Int32Array } {
  const count = byInvocation.length;
  /** Per place in byInvocation: the earliest completion from there on. */
  const earliest = new Int32Array(count + 1).fill(0x7fffffff);
  for (let i = count - 1; i >= 0; i -= 1) {
    earliest[i] = Math.min(earliest[i + 1]!, completed[byInvocation[i]!]!);
  }
  const firstAfter = (position: number) => {
    let low = 0;
    for (let high = count; low < high;) {
      const middle = (low + high) >> 1;
      if (invoked[byInvocation[middle]!]! > position) high = middle;
      else low = middle + 1;
    }
    return low;
  };
  const from = completed.map((position) => firstAfter(position));
  return { from, to: from.map((place) => firstAfter(earliest[place]!)) };
}
