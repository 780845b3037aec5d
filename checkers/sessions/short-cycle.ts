// Finds a short cycle among the nodes that a topological sort left over. Any later transaction of a
// session is one step away, so a cycle stays short however far apart its transactions are.

import { int32Column } from '../elle/large-columns.ts';

/** Edges by their source: those of node n are numbered start[n] up to start[n + 1]. */
export interface Successors {
  readonly start: Int32Array;
  readonly to: Int32Array;
}

interface Remainder {
  /** Per node: its edges from nodes that are left. Zero for a sorted node. */
  readonly waysIn: Int32Array;
  /** Per node: the next one in its session, or -1. */
  readonly next: Int32Array;
  readonly layers: readonly Successors[];
}

/** Each search takes linear time. */
const SEARCHES_MAX = 8;

export function shortCycle(graph: Remainder): readonly number[] {
  // The first node may be a detour, so the others of its cycle are tried too.
  const tried = new Set<number>();
  let cycle: readonly number[] | undefined;
  let node: number | undefined = nodeOnCycle(graph);
  while (node !== undefined && tried.size < SEARCHES_MAX) {
    tried.add(node);
    cycle = shortestThrough(node, graph, (cycle?.length ?? graph.next.length + 1) - 1) ?? cycle;
    node = cycle!.find((one) => !tried.has(one));
  }
  return cycle!;
}

/** Every node that is left has a predecessor that is left, so going back ends in a cycle. */
function nodeOnCycle({ waysIn, next, layers }: Remainder): number {
  const before = int32Column(next.length);
  for (let node = 0; node < next.length; node += 1) {
    if (waysIn[node] === 0) continue;
    if (next[node]! >= 0) before[next[node]!] = node;
    for (let layer = 0; layer < layers.length; layer += 1) {
      const { start, to } = layers[layer]!;
      for (let edge = start[node]!; edge < start[node + 1]!; edge += 1) before[to[edge]!] = node;
    }
  }
  const visited = new Uint8Array(next.length);
  let node = waysIn.findIndex((ways) => ways > 0);
  while (visited[node] === 0) {
    visited[node] = 1;
    node = before[node]!;
  }
  return node;
}

/** The shortest cycle through `first` of at most `lengthMax` nodes, by breadth-first search. */
function shortestThrough(
  first: number,
  { next, layers }: Remainder,
  lengthMax: number,
): readonly number[] | undefined {
  const from = int32Column(next.length).fill(-1);
  /** 1 if the node and the rest of its session have been reached. */
  const swept = new Uint8Array(next.length);
  const queue = int32Column(next.length + 1);
  queue[0] = first;
  let end = 1;
  const reach = (after: number, node: number): void => {
    if (from[after] !== -1) return;
    from[after] = node;
    queue[end++] = after;
  };
  for (let at = 0, length = 1; length <= lengthMax && at < end; length += 1) {
    for (const levelEnd = end; at < levelEnd; at += 1) {
      const node = queue[at]!;
      for (let later = next[node]!; later >= 0 && swept[later] === 0; later = next[later]!) {
        swept[later] = 1;
        reach(later, node);
      }
      for (let layer = 0; layer < layers.length; layer += 1) {
        const { start, to } = layers[layer]!;
        for (let edge = start[node]!; edge < start[node + 1]!; edge += 1) reach(to[edge]!, node);
      }
      if (from[first] !== -1) return pathTo(node, first, from);
    }
  }
  return undefined;
}

function pathTo(last: number, first: number, from: Int32Array): readonly number[] {
  const path = [last];
  while (path.at(-1) !== first) path.push(from[path.at(-1)!]!);
  return path.reverse();
}
