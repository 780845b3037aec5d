// Cuts a failing simulated run down to the few operations and faults that matter. Every candidate
// is a complete run, and is kept only if it has the same finding, so the result can be replayed.

import type { RunSpec } from '../../run/types.ts';
import { type AttemptOptions, Attempts } from './attempts.ts';
import { cutFaults, cutNodes, cutRounds, simplifyFaults } from './fault-passes.ts';
import { keepLeadUp } from './lead-up.ts';
import { type IsolationOptions, isolateRequest } from './named-request.ts';
import {
  cutGroups,
  cutOperations,
  joinThreads,
  keepAccused,
  type Observed,
  roundOperations,
} from './operation-passes.ts';
import { keepErrors } from './same-errors.ts';
import { sizeOf } from './size.ts';
import { closeGaps, cutEnd, cutStart, trimIdleTime } from './time-passes.ts';
import { keepWaiting } from './waiting.ts';
import { simplifyWorld } from './world-pass.ts';

export interface ShrinkOptions extends AttemptOptions, IsolationOptions {
  /** With fewer nodes the system promises nothing; 1 unless given. */
  readonly nodesMin?: number;
  /** Whether the nodes are real programs, so that a run takes seconds and not milliseconds. */
  readonly isExpensive?: boolean;
  /** The stored run. With it, the request that its violation names is tried first. */
  readonly original?: Observed | undefined;
}

export interface Shrunk {
  readonly spec: RunSpec;
  /** How many runs were tried. */
  readonly attempts: number;
}

/** What is left after so many rounds of all passes is small enough. */
const ROUNDS_MAX = 8;

type Pass = (attempts: Attempts) => Promise<void>;

/**
 * Makes a failing spec smaller until no pass finds anything more to cut, or it is stopped: then the
 * best so far.
 */
export async function shrink(options: ShrinkOptions): Promise<Shrunk> {
  const attempts = new Attempts(options);
  if (options.original && (await isolateRequest(attempts, options.original, options)))
    return { spec: attempts.best, attempts: attempts.count };
  await keepWaiting(attempts);
  await keepErrors(attempts, options.observe);
  await cutRounds(attempts);
  await (options.isExpensive ? shrinkSparingly : shrinkThoroughly)(attempts, options);
  return { spec: attempts.best, attempts: attempts.count };
}

async function shrinkThoroughly(attempts: Attempts, options: ShrinkOptions): Promise<void> {
  const passes: readonly Pass[] = [
    cutEnd,
    cutStart,
    (each) => keepAccused(each, options.observe),
    cutFaults,
    // Keys, then clients.
    (each) => cutGroups(each, (step) => step.key ?? ''),
    (each) => cutGroups(each, (step) => String(step.thread)),
    cutOperations,
    (each) => cutNodes(each, options.nodesMin ?? 1),
    closeGaps,
    joinThreads,
    (each) => simplifyFaults(each),
    simplifyWorld,
    roundOperations,
  ];
  for (let round = 0; round < ROUNDS_MAX && !attempts.ended; round++) {
    const before = JSON.stringify(attempts.best);
    for (const [place, pass] of passes.entries()) {
      attempts.share = shareBefore(round, place, passes.length);
      if (!attempts.ended) await pass(attempts);
    }
    if (JSON.stringify(attempts.best) === before) break;
  }
}

/** A run of this size is easy to read. Further seeds are not worth their time. */
const READABLE = { operations: 8, faults: 2 };
const EXTRA_SEEDS_BY_ROUND = [0, 1, 3];

/**
 * Real programs spend their time on operations and starts, and hardly any on idle seconds. So
 * operations and faults go first, and the passes that only make numbers rounder are left out.
 */
async function shrinkSparingly(attempts: Attempts, options: ShrinkOptions): Promise<void> {
  const passes: readonly Pass[] = [
    (each) => keepLeadUp(each, options.observe),
    cutFaults,
    (each) => cutGroups(each, (step) => step.key ?? ''),
    cutOperations,
  ];
  for (const [round, extraSeeds] of EXTRA_SEEDS_BY_ROUND.entries()) {
    attempts.extraSeedsMax = extraSeeds;
    for (const [place, pass] of passes.entries()) {
      attempts.share = shareBefore(round, place, passes.length);
      if (!attempts.ended) await pass(attempts);
    }
    const { operations, faults } = sizeOf(attempts.best);
    if (operations <= READABLE.operations && faults <= READABLE.faults) break;
  }
  attempts.extraSeedsMax = 0;
  await cutFaults(attempts);
  await cutNodes(attempts, options.nodesMin ?? 1);
  await trimIdleTime(attempts);
}

/** Of all the time that shrinking takes, the first round takes so much. */
const FIRST_ROUND = 0.75;
/** Of the first round, the passes that still try the run at its full length take so much. */
const FULL_LENGTH = { passes: 3, share: 0.8 };

/**
 * How much of the whole work is done when a pass begins. Nobody knows how many rounds there will
 * be; shrinking the planted bugs went about like this.
 */
function shareBefore(round: number, place: number, passes: number): number {
  if (round > 0) {
    const left = (1 - FIRST_ROUND) * 0.5 ** (round - 1);
    return 1 - left * (1 - (0.5 * place) / passes);
  }
  const { passes: long, share } = FULL_LENGTH;
  const rest = Math.max(0, place - long) / (passes - long);
  return FIRST_ROUND * (share * Math.min(1, place / long) + (1 - share) * rest);
}
