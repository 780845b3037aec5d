// Who is whose neighbour, as nodes of a broadcast are told. Counterpart: the topologies of
// Maelstrom's workload `broadcast`, by their names.

import type { NodeId } from '../../node/types.ts';

type Topology = (index: number, count: number) => readonly number[];

/** Places of a tree in which each node has up to `arity` children. */
const tree =
  (arity: number): Topology =>
  (index) => [
    ...(index === 0 ? [] : [Math.floor((index - 1) / arity)]),
    ...Array.from({ length: arity }, (_, child) => index * arity + child + 1),
  ];

const topologies = {
  /** Rows of equal length, as near to a square as they come. */
  grid(index, count) {
    const width = Math.ceil(Math.sqrt(count));
    const column = index % width;
    return [
      index - width,
      ...(column > 0 ? [index - 1] : []),
      ...(column + 1 < width ? [index + 1] : []),
      index + width,
    ];
  },
  line: (index) => [index - 1, index + 1],
  total: (index, count) =>
    Array.from({ length: count }, (_, other) => other).filter((other) => other !== index),
  tree: tree(2),
  tree2: tree(2),
  tree3: tree(3),
  tree4: tree(4),
} as const satisfies Readonly<Record<string, Topology>>;

export const topologyNames = Object.keys(topologies);

/** By node: its neighbours. */
export function topologyOf(
  name: string,
  nodes: readonly NodeId[],
): Readonly<Record<NodeId, readonly NodeId[]>> {
  const neighbours: Topology = topologies[name as keyof typeof topologies] ?? topologies.grid;
  return Object.fromEntries(
    nodes.map((node, index) => [
      node,
      neighbours(index, nodes.length).flatMap((other) => nodes[other] ?? []),
    ]),
  );
}
