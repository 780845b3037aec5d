// Finds out whether a run in progress is already invalid, so that it can skip its long waits and
// its further scenarios.

import type { Checker } from '../../../checkers/checker.ts';
import { isProven } from '../../../checkers/proven-anomalies.ts';
import { recoveryChecker } from '../../../checkers/recovery.ts';
import { hostMonotonicMs } from '../../base/clock.ts';
import { isInMemory } from '../../history/recorded-history.ts';
import type { History, Op } from '../../history/types.ts';
import { needsCompleteRun, untallied } from '../judge.ts';
import type { LiveRun } from '../live-run.ts';
import { crashesOf } from '../recovery/crashes.ts';
import { recoveryResult } from '../recovery/result.ts';
import { DEFAULT_CHECK_MEMORY_BYTES, runCheckers } from '../run-checkers.ts';
import type { PreparedRun } from './prepare.ts';
import { isGuaranteed } from './recover.ts';
import { hasVanishedElement } from './vanished-elements.ts';

/** All clusters' clients share this thread. This is an eighth of an operation's default timeout. */
const CHECK_MS = 250;
const SET_CHECKERS: readonly string[] = ['set', 'set-full'];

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
    results.some((result) => result?.verdict === 'invalid') ||
    run.work.probes?.hasViolation() === true
  );
}

/**
 * Whether the final check will probably fail. This is only a reason to end the run. It depends on
 * the host's speed, so a simulated run must not use it.
 */
export async function showsViolation(run: PreparedRun, live: LiveRun): Promise<boolean> {
  if (isKnownInvalid(run, live)) return true;
  const { history } = live.recording.recorder;
  // Only the probes know whether the effects that a rule expects may still arrive.
  return !run.work.probes && isInMemory(history) && prefixShowsViolation(history, run.work);
}

/** Ignores the anomalies that the rest of the history may resolve. */
export async function prefixShowsViolation(
  prefix: History,
  work: PreparedRun['work'],
  now: () => number = hostMonotonicMs,
): Promise<boolean> {
  const history = withOpenCallsEnded(prefix);
  const checkers = untallied(work).checkers.filter((checker) => checker !== recoveryChecker);
  const results = await runCheckers(checkers, history, {
    timeMsMax: CHECK_MS,
    deadline: now() + CHECK_MS,
    memoryBytesMax: DEFAULT_CHECK_MEMORY_BYTES,
    now,
  });
  return Object.values(results).some((result, index) => {
    if (result.verdict !== 'invalid') return false;
    const checker = checkers[index] as Checker;
    return (
      !needsCompleteRun(checker, work) ||
      result.anomalies.some((anomaly) => isProven(checker.name, anomaly, history.length)) ||
      (SET_CHECKERS.includes(checker.name) && hasVanishedElement(prefix))
    );
  });
}

/** A copy in which the operations in progress are indeterminate. */
function withOpenCallsEnded(history: History): History {
  const time = history.at(-1)?.time ?? 0;
  const ends = [...new Map(history.map((op) => [op.process, op])).values()]
    .filter(({ type }) => type === 'invoke')
    .map((op, offset): Op => ({ ...op, type: 'info', index: history.length + offset, time }));
  return [...history, ...ends];
}
