// Gives timed-out requests the recovery limit to get a response, and reports those that get none.

import type { Anomaly } from '../../../checkers/checker.ts';
import { RECOVERY } from '../../../checkers/recovery.ts';
import { sleep } from '../../base/clock.ts';
import { count } from '../../base/text.ts';
import type { LiveRun } from '../live/live-run.ts';
import { faultNames } from '../recovery/result.ts';
import type { PreparedRun } from './prepare.ts';

/** Precise enough for a wait that lasts seconds. */
const LOOK_MS = 100;

/** The limit counts from the last fault, or from the request if that came later. */
export async function awaitAnswers(run: PreparedRun, live: LiveRun): Promise<Anomaly | null> {
  const { overdue, lateEffects, signals } = live;
  const { clock } = live.cluster;
  if (!overdue?.overtaken.length || live.recovery?.failure) return null;
  const healedAt = lateEffects.faultAt ?? 0;
  const isDue = (): boolean => {
    const sentAt = overdue.overtaken[0]?.invocation.time ?? 0;
    return clock.now() >= Math.max(healedAt, sentAt) + run.recoverWithinMs * 1e6;
  };
  const isInvalid = lateEffects.isInvalid();
  const isEnded = (): boolean => isInvalid || lateEffects.isHurried() || signals.work.aborted;
  while (overdue.overtaken.length > 0 && !isDue() && !isEnded())
    await sleep(clock, LOOK_MS, signals.work);
  const [first, ...others] = overdue.overtaken;
  if (first === undefined || signals.work.aborted) return null;
  const { injections = [] } = run.points?.session ?? {};
  const faults = live.faults.filter(({ id }) => id === injections[first.faults - 1]?.id);
  const seconds = Math.round((clock.now() - (faults[0]?.healedAt ?? healedAt)) / 1e9);
  const more = others.length === 0 ? '' : ` (and ${count(others.length, 'other request')})`;
  const text = `one ${first.invocation.f} request${more} was still unanswered ${seconds} s after ${faultNames(faults)}, although its connection was open and later requests succeeded`;
  // A power loss closes no connection, so the peer may wait on a half-open one.
  if (run.exemption !== null || injections.some(({ point }) => point.kind === 'files')) {
    run.warnings.push({ code: 'request-unanswered', text });
    return null;
  }
  if (!isDue()) {
    run.doubts.push({ code: 'no-recovery', check: RECOVERY, causes: ['cut-short'], text });
    return null;
  }
  const details = { faults: faults.map(({ id }) => id), time: faults[0]?.healedAt ?? healedAt };
  return { kind: 'unanswered', summary: text, ops: [first.invocation.index], details };
}
