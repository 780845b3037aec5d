// Divides rare functions into the groups that one race delays, and chooses the length of their holds.

import { split } from '../../../nemeses/parts/narrowing.ts';
import type { RaceParams, RareFunction } from '../../faults/vocabulary/race.ts';

type Functions = readonly RareFunction[];
export type Delay = Required<Pick<RaceParams, 'functions' | 'delayMs'>>;

/**
 * The delay of a node that reaches every breakpoint of a group. A call takes only some of its
 * branches, so the real delay is shorter. A lower value needs more groups, each with its own run,
 * and a higher one lengthens every run.
 */
const GROUP_DELAY_MS = 15_000;
export const HOLD_MS = {
  /** At the default rate, a client's request arrives during such a hold. */
  minimum: 30,
  /** Several of these fit into a short election timeout, so the transition takes its usual course. */
  short: 60,
  /** Long enough for a maintenance operation, or for a peer's heartbeat. */
  maximum: 300,
};
const GROUP_SITES_MAX = GROUP_DELAY_MS / HOLD_MS.minimum;
/** A node that is held for seconds loses its role, or gets a new snapshot that replaces the damage. */
const SAMPLE_SITES_MAX = 150;
/** The further breakpoints of a large function are mostly in its error handling, and cost no time. */
const REACHED_SITES_MAX = 32;
/** Two threads that are both delayed can keep their usual order, so even few functions are divided. */
const GROUPS_MIN = 2;
/** For one transition. It bounds the time of the level for a program of any size. */
const GROUPS_MAX = 8;

function sitesOf(functions: Functions): number {
  return functions.reduce((sum, { sites }) => sum + Math.min(sites, REACHED_SITES_MAX), 0);
}

function groupCount(functions: Functions, sitesMax: number): number {
  const wanted = Math.max(GROUPS_MIN, Math.ceil(sitesOf(functions) / sitesMax));
  return Math.min(functions.length, wanted, GROUPS_MAX);
}

/** Keeps their order. If they are too many, it leaves out those with the fewest calls and locks. */
export function affordable(functions: Functions, groups: number = GROUPS_MAX): Functions {
  let left = groups * GROUP_SITES_MAX;
  const kept = new Set<RareFunction>();
  for (const each of functions.toSorted((a, b) => b.sites - a.sites)) {
    left -= sitesOf([each]);
    if (left >= 0) kept.add(each);
  }
  return functions.filter((each) => kept.has(each));
}

export function delayOf(functions: Functions, maximumMs: number = HOLD_MS.maximum): Delay {
  const share = Math.floor(GROUP_DELAY_MS / sitesOf(functions));
  return {
    functions: [...new Set(functions.map(({ name }) => name))],
    delayMs: Math.min(maximumMs, Math.max(HOLD_MS.minimum, share)),
  };
}

/** Each group is one phase of a transition, whose holds add up to more than a timeout. */
export function phasesOf(functions: Functions): readonly Functions[] {
  return split(functions, groupCount(functions, GROUP_SITES_MAX));
}

/** Each group is a sample of the whole transition, and separates the functions that run together. */
export function samplesOf(functions: Functions): readonly Functions[] {
  const length = groupCount(functions, SAMPLE_SITES_MAX);
  return Array.from({ length }, (_, group) =>
    functions.filter((_, index) => index % length === group),
  );
}
