// Divides rare functions into the groups that one trial delays, and chooses the length of their holds.

import type { RareFunction } from '../../faults/vocabulary/race.ts';

/** The delay of a node that reaches every breakpoint of a group. Most nodes reach less than a third. */
const GROUP_DELAY_MS = 12_000;
const HOLD_MS = {
  /** At the default rate, a client's request arrives during such a hold. */
  minimum: 30,
  /** Long enough for a maintenance operation, or for a peer's heartbeat. */
  maximum: 300,
};
const GROUP_SITES_MAX = GROUP_DELAY_MS / HOLD_MS.minimum;
/** Two threads that are both delayed can keep their usual order, so even few functions are divided. */
const GROUPS_MIN = 2;
/** For one transition. It bounds the time of the level for a program of any size. */
const GROUPS_MAX = 8;

function sitesOf(functions: readonly RareFunction[]): number {
  return functions.reduce((sum, { sites }) => sum + sites, 0);
}

/** Fewer functions get longer holds, so a finding that needs a long delay survives the halving. */
export function holdMsFor(functions: readonly RareFunction[]): number {
  const share = Math.floor(GROUP_DELAY_MS / sitesOf(functions));
  return Math.min(HOLD_MS.maximum, Math.max(HOLD_MS.minimum, share));
}

/** Consecutive parts, whose lengths differ by at most one. None is empty. */
export function split<T>(items: readonly T[], parts: number): readonly (readonly T[])[] {
  const boundary = (index: number): number => Math.round((index * items.length) / parts);
  return Array.from({ length: parts }, (_, index) =>
    items.slice(boundary(index), boundary(index + 1)),
  ).filter(({ length }) => length > 0);
}

/** Keeps their order. If they are too many, it leaves out those with the fewest calls and locks. */
export function groupsOf(functions: readonly RareFunction[]): readonly (readonly RareFunction[])[] {
  let left = GROUPS_MAX * GROUP_SITES_MAX;
  const kept = new Set<RareFunction>();
  for (const each of functions.toSorted((a, b) => b.sites - a.sites)) {
    left -= each.sites;
    if (left >= 0) kept.add(each);
  }
  const chosen = functions.filter((each) => kept.has(each));
  return split(chosen, Math.max(GROUPS_MIN, Math.ceil(sitesOf(chosen) / GROUP_SITES_MAX)));
}
