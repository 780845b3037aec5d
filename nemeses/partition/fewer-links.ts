// A partition that names its links: on fewer of them, and in a smaller cluster.

import type { NodeId } from '../../src/node/types.ts';
import type { Link } from '../../src/runtime/faults.ts';

/** Pods that also lose everything that is not a node, such as the API server and an operator. */
export interface Outside {
  readonly nodes: readonly NodeId[];
  /** Whether the kubelet's probes are cut too. */
  readonly probes?: boolean;
}

/** Exactly these links: what a shape came down to in some run, for repeating and editing it. */
export interface CutLinks {
  readonly shape: 'links';
  readonly cut: readonly Link[];
  readonly outside?: Outside;
}

/** With the links of one node less, or one link less; never with none. */
export function fewerLinks({ cut, outside }: CutLinks): readonly CutLinks[] {
  if (cut.length === 1) return [];
  const ends = [...new Set(cut.flatMap(({ from, to }) => [from, to]))];
  // First all links of a node at once: what is left is easier to read than some links of each.
  const without = ends.map((node) => cut.filter(({ from, to }) => from !== node && to !== node));
  const single = cut.map((_, place) => cut.toSpliced(place, 1));
  return [...without, ...single]
    .filter((left) => left.length > 0)
    .map((left) => ({ shape: 'links', cut: left, ...(outside && { outside }) }));
}

/** The links between nodes that stay, by their new names; null where there are none. */
export function amongNodes(
  { cut, outside }: CutLinks,
  names: ReadonlyMap<NodeId, NodeId>,
): CutLinks | null {
  const left = cut.flatMap(({ from, to }) => {
    const [source, target] = [names.get(from), names.get(to)];
    return source === undefined || target === undefined ? [] : [{ from: source, to: target }];
  });
  if (left.length === 0) return null;
  const nodes = outside?.nodes.flatMap((node) => names.get(node) ?? []) ?? [];
  return { shape: 'links', cut: left, ...(nodes.length > 0 && { outside: { ...outside, nodes } }) };
}
