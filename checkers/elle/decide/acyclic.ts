// Models that ask for a graph without cycles. Some allow certain steps only after others; then each
// transaction is two nodes, its commit and, above `nodeCount`, a place that only those steps lead
// to and from (PolySI, VLDB 2023).

import type { Pulse } from '../limit.ts';
import { MISSED, NEXT, SAW, TIME } from './arrangement.ts';
import { type Graph, GraphBuilder, shortCycles } from './graph.ts';
import type { Problem } from './problem.ts';

/** Cycles as numbers of the edges of `graph`. */
export type Cycles = (
  graph: Graph,
  members: Int32Array,
  problem: Problem,
  pulse: Pulse,
) => readonly (readonly number[])[];

/** No cycle at all. */
export const serializable: Cycles = (graph, members, _problem, pulse) =>
  cyclesOf(graph, members, graph.nodeCount, pulse, (edge, add) =>
    add(graph.from[edge]!, graph.to[edge]!),
  );

/** After one that missed something there must be a step of another kind. */
export const snapshotIsolation: Cycles = (graph, members, _problem, pulse) =>
  split(graph, members, SAW | TIME | NEXT, pulse);

/** Only who saw something may have missed something. */
export const prefix: Cycles = (graph, members, _problem, pulse) =>
  split(graph, members, SAW | TIME, pulse);

function split(graph: Graph, members: Int32Array, mayMissAfter: number, pulse: Pulse) {
  const { nodeCount, from, to, kind } = graph;
  return cyclesOf(graph, members, 2 * nodeCount, pulse, (edge, add) => {
    if (kind[edge] === MISSED) add(nodeCount + from[edge]!, to[edge]!);
    else {
      add(from[edge]!, to[edge]!);
      if ((kind[edge]! & mayMissAfter) !== 0) add(from[edge]!, nodeCount + to[edge]!);
    }
  });
}

/** Reads are nodes of their own, one after the other, with the commit at the end. */
export const monotonicSnapshotRead: Cycles = (graph, members, { readStart }, pulse) => {
  const { nodeCount, from, to, kind, why } = graph;
  const reads = readStart.at(-1)!;
  const inside = new GraphBuilder(nodeCount + reads, 2 * edgeCount(graph, members) + reads);
  forEdges(graph, members, (edge) => {
    if (kind[edge] === SAW) inside.add(from[edge]!, nodeCount + why[edge]!, SAW, edge);
    else if (kind[edge] === MISSED) inside.add(nodeCount + why[edge]!, to[edge]!, MISSED, edge);
    else inside.add(from[edge]!, to[edge]!, kind[edge]!, edge);
  });
  for (const txn of members) {
    if (txn + 1 >= readStart.length) continue;
    for (let read = readStart[txn]!; read < readStart[txn + 1]!; read += 1) {
      const next = read + 1 < readStart[txn + 1]! ? nodeCount + read + 1 : txn;
      inside.add(nodeCount + read, next, 0, -1);
    }
  }
  return originals(inside.build(), pulse);
};

/** Updates among themselves, and each transaction that only reads alone with them. */
export const updateSerializable: Cycles = (graph, members, { writeStart, count }, pulse) => {
  const { from, to, nodeCount } = graph;
  const isUpdate = (node: number) => node >= count || writeStart[node + 1]! > writeStart[node]!;
  const among = (reader: number) =>
    cyclesOf(graph, members, nodeCount, pulse, (edge, add) => {
      const [first, second] = [from[edge]!, to[edge]!];
      if ((isUpdate(first) || first === reader) && (isUpdate(second) || second === reader)) {
        add(first, second);
      }
    });
  const cycles = among(-1);
  if (cycles.length > 0) return cycles;
  return [...members].filter((node) => !isUpdate(node)).flatMap(among);
};

function cyclesOf(
  graph: Graph,
  members: Int32Array,
  nodeCount: number,
  pulse: Pulse,
  draw: (edge: number, add: (from: number, to: number) => void) => void,
): readonly (readonly number[])[] {
  const inside = new GraphBuilder(nodeCount, 2 * edgeCount(graph, members));
  forEdges(graph, members, (edge) => {
    draw(edge, (from, to) => inside.add(from, to, graph.kind[edge]!, edge));
  });
  return originals(inside.build(), pulse);
}

/** The cycles of a graph whose edges stand for those of another; -1 stands for none. */
function originals(graph: Graph, pulse: Pulse): readonly (readonly number[])[] {
  return shortCycles(graph, pulse).map((cycle) =>
    cycle.map((edge) => graph.why[edge]!).filter((edge) => edge >= 0),
  );
}

function edgeCount({ start }: Graph, members: Int32Array): number {
  return members.reduce((sum, node) => sum + start[node + 1]! - start[node]!, 0);
}

/** The edges out of the members; what leads outside of them is on no cycle. */
function forEdges(graph: Graph, members: Int32Array, visit: (edge: number) => void): void {
  for (const node of members) {
    for (let edge = graph.start[node]!; edge < graph.start[node + 1]!; edge += 1) visit(edge);
  }
}
