// From a failing simulated run to its origin: the run is replayed and shortened, and then
// its futures are simulated in worker threads. What is found does not depend on how many there are.

import { InputError } from '../../base/errors.ts';
import { hasServers } from '../../registry/node-kind.ts';
import type { Registry } from '../../registry/registry.ts';
import type { Origin } from '../../run/findings/origin.ts';
import { partsOf } from '../../run/parts.ts';
import type { RunSpec } from '../../run/types.ts';
import { OpEnds } from '../op-ends.ts';
import { SeedPool } from '../seed-pool.ts';
import { simulate } from '../simulate.ts';
import { type TimedViolation, timedViolations } from '../timed-violations.ts';
import type { FailedRun } from './failed-run.ts';
import { type Fails, type Failure, Futures } from './futures.ts';
import { findOrigin } from './origin.ts';
import { SentMessages } from './sent-messages.ts';
import { shorten } from './shorten.ts';
import { type Stage, stagesOf } from './stages.ts';
import { SLACK_NS, Target } from './target.ts';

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

/** Simulates a variant of the run. Resolves to null if it cannot be run. */
type Attempt = (spec: RunSpec) => Promise<readonly TimedViolation[] | null>;

type Timeline = Pick<FailedRun, 'failedAt' | 'faults'>;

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
  const attempt: Attempt = async (spec) => {
    const job = { spec, roughness: 'calm', listsViolations: true } as const;
    const result = await pool.run(job).catch(() => null);
    options.onRun?.(++runs);
    return result?.violations ?? null;
  };
  try {
    const origin = await analyse(failure, attempt, options);
    return signal.aborted ? null : { signature: failure.signature, ...origin };
  } catch (error) {
    if (signal.aborted) return null;
    throw error;
  } finally {
    signal.removeEventListener('abort', stop);
    await pool.close();
  }
}

async function analyse(
  failure: Failure,
  attempt: Attempt,
  options: OriginOptions,
): Promise<Omit<Origin, 'signature'>> {
  const usesTcp = hasServers(partsOf(failure.spec, options.registry).system);
  const original = await replay(failure.spec, usesTcp, options);
  const target = targetOf(failure, original.violations);
  const endMs = (target.shown.time + SLACK_NS - original.mainStart) / 1e6;
  const spec = await shorten(failure, endMs, async (short) =>
    target.isUnchangedIn((await attempt(short)) ?? []),
  );
  const short = spec === failure.spec ? original : await replay(spec, usesTcp, options);
  const cost = MESSAGES_PER_FUTURE + short.events;
  const fails: Fails = async (branch, isNarrow) =>
    target.failsIn((await attempt(branch)) ?? [], isNarrow);
  const futures = new Futures(spec, fails, Math.min(FUTURES_MAX, Math.floor(MESSAGES_MAX / cost)));
  const named = short.upTo(target.shown.time);
  const end = Math.max(short.end, named.failedAt);
  const timeline = (await isDecided(named, futures)) ? named : short.upTo(end);
  const messages = short.messages.until(timeline.failedAt);
  const run: FailedRun = {
    ...timeline,
    usesTcp,
    sent: async (from, to) => messages.filter(({ time }) => time > from && time <= to),
    async needs(fault) {
      const plan = (failure.spec.plan ?? []).filter(({ id }) => id !== fault);
      const found = await attempt({ ...failure.spec, plan });
      return found !== null && !target.recursIn(found);
    },
  };
  return findOrigin(run, futures);
}

function targetOf({ signature, summary }: Failure, all: readonly TimedViolation[]): Target {
  const similar = all.filter((each) => each.signature === signature);
  const shown = similar.find((each) => each.summary === summary) ?? similar[0];
  if (shown !== undefined) return new Target(shown, all);
  throw new InputError({ message: `a replay of the run has no anomaly of kind ${signature}` });
}

/**
 * Whether it has failed for good by then. A checker may name what was lost and nothing else, and
 * that was acknowledged before the fault that lost it.
 */
async function isDecided(run: Timeline, futures: Futures): Promise<boolean> {
  const { moment } = stagesOf(run).at(-1) as Stage;
  return (await futures.failing(moment, 2)).hits === 2;
}

/** Simulates a run that fails, for what its origin depends on. */
async function replay(spec: RunSpec, usesTcp: boolean, { registry, signal }: OriginOptions) {
  const { op, times } = new OpEnds();
  const messages = new SentMessages(usesTcp);
  let events = 0;
  const { results } = await simulate(spec, {
    registry,
    signal,
    observer: { op },
    onMessage(event) {
      events++;
      messages.record(event);
    },
  });
  const upTo = (failedAt: number): Timeline => ({
    failedAt,
    faults: results.faults
      .filter(({ injectedAt }) => injectedAt <= failedAt)
      .sort((a, b) => a.injectedAt - b.injectedAt),
  });
  const violations = timedViolations(results, times);
  const mainStart = results.phasesNs.main ?? 0;
  return { upTo, violations, mainStart, end: times.at(-1) ?? 0, messages, events };
}
