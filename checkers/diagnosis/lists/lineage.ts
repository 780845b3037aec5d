// Divides the states of a list into the trunk, which leads to its final state, and the branches.

import {
  type Append,
  elementsOf,
  type ObservedList,
  type Read,
  type State,
} from './observations.ts';

/** A read that is not a prefix of the trunk. */
export interface Fork {
  readonly read: Read;
  /** The first elements in which the read and the trunk differ. */
  readonly own: Append;
  readonly rival: Append;
  /** Whether both states existed at once. Otherwise a rollback of the branch explains the read. */
  readonly coexists: boolean;
}

export interface Lineage extends ObservedList {
  readonly trunk: readonly Append[];
  readonly isOnTrunk: ReadonlySet<Append>;
  /** When the most recent append of the trunk was invoked, or -1. */
  readonly newest: number;
  readonly forks: ReadonlyMap<Read, Fork>;
}

export function lineageOf(list: ObservedList): Lineage {
  const trunk = elementsOf(trunkEnd(list));
  const isOnTrunk = new Set(trunk);
  const earliest = earliestKnown(trunk);
  const states = [list.empty];
  for (const append of trunk) states.push(states.at(-1)!.children.find((s) => s.last === append)!);
  const servedAt = firstServed(states, list.reads);
  const forks = new Map<Read, Fork>();
  for (const read of list.reads) {
    if (states[read.state.length] === read.state) continue;
    const elements = elementsOf(read.state);
    const at = elements.findIndex((append, place) => append !== trunk[place]);
    const kept = elements.filter((append) => isOnTrunk.has(append));
    const coexists =
      kept.some((append, place) => append !== trunk[place]) ||
      (earliest[kept.length]?.knownAt ?? Infinity) < read.invoked ||
      servedAt[at + 1]! < read.invoked;
    forks.set(read, { read, own: elements[at]!, rival: trunk[at]!, coexists });
  }
  const newest = trunk.reduce((time, { invoked }) => Math.max(time, invoked), -1);
  return { ...list, trunk, isOnTrunk, newest, forks };
}

/** For each state of a path, when a read first returned it or a later one. */
function firstServed(path: readonly State[], reads: readonly Read[]): readonly number[] {
  const times = path.map(() => Infinity);
  for (const { state, completed } of reads) {
    if (path[state.length] === state)
      times[state.length] = Math.min(times[state.length]!, completed);
  }
  for (let at = times.length - 2; at >= 0; at--) times[at] = Math.min(times[at]!, times[at + 1]!);
  return times;
}

/** For each position, the append from there on that was acknowledged or read first. */
export function earliestKnown(appends: readonly Append[]): readonly Append[] {
  const earliest = [...appends];
  for (let at = earliest.length - 2; at >= 0; at--) {
    if (earliest[at + 1]!.knownAt < earliest[at]!.knownAt) earliest[at] = earliest[at + 1]!;
  }
  return earliest;
}

/** The final state may be stale, so the trunk continues with the latest reads that extend it. */
function trunkEnd(list: ObservedList): State {
  let end = finalState(list);
  for (const { state } of list.reads.toReversed()) {
    let prefix = state;
    while (prefix.length > end.length) prefix = prefix.parent!;
    if (prefix === end) end = state;
  }
  return end;
}

/** The state that most nodes served once all elements had appeared, or else the one that was read last. */
function finalState({ appends, reads, lastReads, empty }: ObservedList): State {
  const quietFrom = appends.reduce(
    (time, { firstRead }) => Math.max(time, firstRead?.invoked ?? -1),
    -1,
  );
  const settled = lastReads.filter(({ invoked }) => invoked >= quietFrom);
  const votes = (read: Read): number => settled.filter(({ state }) => state === read.state).length;
  const [best] = settled.toSorted((a, b) => votes(b) - votes(a) || b.invoked - a.invoked);
  return (best ?? reads.at(-1))?.state ?? empty;
}
