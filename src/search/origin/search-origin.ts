// From a failing simulated run to its origin: the run is made short, looked at once more, and then
// its futures are simulated in worker threads. What is found does not depend on how many there are.

import { assert } from '../../base/errors.ts';
import type { Registry } from '../../registry/registry.ts';
import type { Origin } from '../../run/origin.ts';
import type { RunSpec } from '../../run/types.ts';
import { OpEnds } from '../op-ends.ts';
import { SeedPool } from '../seed-pool.ts';
import { simulate } from '../simulate.ts';
import { failedAtNs } from '../simulate-seed.ts';
import type { FailedRun } from './failed-run.ts';
import { type Failure, Futures, isMost } from './futures.ts';
import { findOrigin } from './origin.ts';
import { sentMessages } from './sent-messages.ts';
import { shorten } from './shorten.ts';
import { type Stage, stagesOf } from './stages.ts';

export interface OriginOptions {
  readonly registry: Registry;
  /** Worker threads. */
  readonly jobs: number;
  readonly signal: AbortSignal;
  /** After each run that was simulated: how many there were so far. */
  onRun?(count: number): void;
}

/** More futures would say little more. */
const FUTURES_MAX = 200;
/**
 * In all futures together, each of which costs as much as some messages in any case. Two cores
 * simulate so many within a minute; a limit on time would make what is found depend on the machine.
 */
const MESSAGES_MAX = 6_000_000;
const MESSAGES_PER_FUTURE = 10_000;

/** Null where the signal came first. */
export async function searchOrigin(
  failure: Failure,
  options: OriginOptions,
): Promise<Origin | null> {
  const { registry, jobs, signal } = options;
  const pool = new SeedPool(jobs, registry);
  const stop = (): void => void pool.close();
  signal.addEventListener('abort', stop, { once: true });
  let runs = 0;
  const fails = async (spec: RunSpec): Promise<boolean> => {
    const result = await pool.attempt(spec);
    options.onRun?.(++runs);
    return result?.verdict === 'invalid';
  };
  try {
    const { failedAt, mainStart } = await lookAt(failure.spec, options);
    const spec = await shorten(failure, (failedAt - mainStart) / 1e6, fails);
    const short = await lookAt(spec, options);
    const cost = MESSAGES_PER_FUTURE + short.messages;
    const countMax = Math.min(FUTURES_MAX, Math.floor(MESSAGES_MAX / cost));
    const futures = new Futures(spec, fails, countMax);
    const sent = (from: number, to: number) => sentMessages(spec, { from, to }, options);
    const decided = (await isDecided(short, futures)) ? short : short.whole;
    const origin = await findOrigin({ ...decided, sent }, futures);
    return signal.aborted ? null : { signature: failure.signature, ...origin };
  } catch (error) {
    if (signal.aborted) return null;
    throw error;
  } finally {
    signal.removeEventListener('abort', stop);
    await pool.close();
  }
}

/**
 * Whether it has failed for good by then. A checker may name what was lost and nothing else, and
 * that was acknowledged before the fault that lost it.
 */
async function isDecided(run: Omit<FailedRun, 'sent'>, futures: Futures): Promise<boolean> {
  const { moment } = stagesOf(run).at(-1) as Stage;
  return isMost(await futures.failing(moment, 1));
}

/** Simulates a run that fails, for what its origin depends on. */
async function lookAt(spec: RunSpec, { registry, signal }: OriginOptions) {
  const { op, times } = new OpEnds();
  let messages = 0;
  const { results } = await simulate(spec, {
    registry,
    signal,
    observer: { op },
    onMessage: () => messages++,
  });
  const failedAt = failedAtNs(results, times);
  assert(failedAt !== null, 'the same spec fails again');
  const upTo = (failedAt: number) => ({
    failedAt,
    faults: results.faults
      .filter(({ injectedAt }) => injectedAt < failedAt)
      .sort((a, b) => a.injectedAt - b.injectedAt),
  });
  const whole = upTo(times.at(-1) ?? failedAt);
  return { ...upTo(failedAt), whole, mainStart: results.phasesNs.main ?? 0, messages };
}
