// Finds out whether a run in progress is already invalid, so that it can skip its long waits and
// its further scenarios.

import type { Checker } from '../../../checkers/checker.ts';
import { isProven } from '../../../checkers/proven-anomalies.ts';
import { recoveryChecker } from '../../../checkers/recovery.ts';
import { hostMonotonicMs, sleep } from '../../base/clock.ts';
import { isInMemory } from '../../history/recorded-history.ts';
import type { History, Op } from '../../history/types.ts';
import { needsCompleteRun, untallied } from '../judging/judge.ts';
import { DEFAULT_CHECK_MEMORY_BYTES, runCheckers } from '../judging/run-checkers.ts';
import type { LiveRun } from '../live/live-run.ts';
import { crashesOf } from '../recovery/crashes.ts';
import { recoveryResult } from '../recovery/result.ts';
import type { PreparedRun } from './prepare.ts';
import { isGuaranteed } from './recover.ts';
import { hasVanishedElement, SET_CHECKERS } from './vanished-elements.ts';

/** All clusters' clients share this thread. This is an eighth of an operation's default timeout. */
const CHECK_MS = 250;
/** At a sweep's default load, each node's copy of a set is read about every two seconds. */
const MORE_READS = { rounds: 8, intervalMs: 500 };

/** Always false in an exploring run, which needs a result for each of its faults. */
export function isKnownInvalid(run: PreparedRun, live: LiveRun): boolean {
  if (run.spec.exploration) return false;
  const { recoverWithinMs: limitMs, exemption } = run;
  const { result: recovery } = recoveryResult({
    ...{ limitMs, exemption, faults: live.faults },
    failure: live.recovery?.failure ?? null,
    crashes: crashesOf(live.exits.unexpected, live.faults, limitMs),
    isGuaranteed: isGuaranteed(run),
    isOnlyCheck: false,
  });
  const results = [recovery, run.panics?.result(), run.assertions.addTo(run.invariants.result)];
  return (
    [...results, live.replicas?.result].some((result) => result?.verdict === 'invalid') ||
    run.work.probes?.hasViolation() === true
  );
}

/**
 * Whether the final check will probably fail. This is only a reason to end the run. It depends on
 * the host's speed, so a simulated run must not use it.
 */
export async function showsViolation(run: PreparedRun, live: LiveRun): Promise<boolean> {
  if (live.bail?.ending.aborted || isKnownInvalid(run, live)) return true;
  // Only the probes know whether the effects that a rule expects may still arrive.
  if (run.work.probes) return false;
  for (let round = 0; ; round++) {
    const { history } = live.recording.recorder;
    if (!isInMemory(history) || live.signals.work.aborted) return false;
    const answer = await prefixShowsViolation(history, run.work);
    if (answer !== 'maybe' || round === MORE_READS.rounds) return answer === 'yes';
    await sleep(live.cluster.clock, MORE_READS.intervalMs, live.signals.work);
  }
}

/** Ignores the anomalies that the rest of the history may resolve. `maybe` needs more reads. */
export async function prefixShowsViolation(
  prefix: History,
  work: PreparedRun['work'],
  now: () => number = hostMonotonicMs,
): Promise<'yes' | 'maybe' | 'no'> {
  const history = withOpenCallsEnded(prefix);
  const checkers = untallied(work).checkers.filter((checker) => checker !== recoveryChecker);
  const results = await runCheckers(checkers, history, {
    timeMsMax: CHECK_MS,
    deadline: now() + CHECK_MS,
    memoryBytesMax: DEFAULT_CHECK_MEMORY_BYTES,
    now,
  });
  let hasIncompleteSet = false;
  for (const [index, result] of Object.values(results).entries()) {
    if (result.verdict !== 'invalid') continue;
    const checker = checkers[index] as Checker;
    const hasProof = result.anomalies.some((each) => isProven(checker.name, each, history.length));
    if (hasProof || !needsCompleteRun(checker, work)) return 'yes';
    hasIncompleteSet ||= SET_CHECKERS.includes(checker.name);
  }
  return hasIncompleteSet ? hasVanishedElement(prefix) : 'no';
}

/** A copy in which the operations in progress are indeterminate. */
function withOpenCallsEnded(history: History): History {
  const time = history.at(-1)?.time ?? 0;
  const ends = [...new Map(history.map((op) => [op.process, op])).values()]
    .filter(({ type }) => type === 'invoke')
    .map((op, offset): Op => ({ ...op, type: 'info', index: history.length + offset, time }));
  return [...history, ...ends];
}
