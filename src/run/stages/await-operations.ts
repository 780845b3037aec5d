// Holds back the faults of `ordeal validate` until each operation works on the healthy cluster.

import { nextPoll } from '../../base/clock.ts';
import { formatDuration } from '../../base/duration.ts';
import { sentenceList } from '../../base/text.ts';
import { errorWithRequest, httpStatusOf, isExpectedError } from '../../history/expected-error.ts';
import { eventsBetween } from '../../history/recorded-history.ts';
import type { Op } from '../../history/types.ts';
import type { LiveRun } from '../live-run.ts';
import { suggestsStart } from '../nodes/refusals.ts';
import type { PreparedRun } from './prepare.ts';
import { defaultLimitMs } from './recover.ts';

const LOOK_MS = 100;
/** The healthy time between the end of the wait and the first fault. */
const LEAD_MS = 500;
/** The 4xx statuses that ask the client to try again later. */
const TEMPORARY = [408, 409, 423, 425, 429];

/**
 * Resolves to the time by which the plan must be delayed. Ends the run if an operation gets neither
 * a success nor a regular refusal for the run's whole length. An error that a slow system may return
 * gets the recovery limit in addition, as it would after the faults.
 */
export async function awaitOperations(run: PreparedRun, live: LiveRun): Promise<number> {
  const { spec, plan, dependencies } = run;
  const { system, workload, observer } = dependencies;
  const { cluster, signals, recording, recovery } = live;
  const start = cluster.clock.now();
  const elapsedMs = (): number => (cluster.clock.now() - start) / 1e6;
  const dueMs = (plan[0]?.at ?? 0) - LEAD_MS;
  const shortMs = Math.max(spec.timeLimitMs, system.recovery?.startWithinMs ?? 0);
  const longMs = shortMs + Math.max(run.recoverWithinMs, defaultLimitMs(live));
  const limitOf = (op: Op): number => (isRejected(op) ? shortMs : longMs);
  const working = new Set<string>();
  /** For each other operation, its latest error, or else its first invocation. */
  const failing = new Map<string, Op>();
  const reported = new Set<string>();
  let seen = 0;
  while (!signals.work.aborted && recovery?.hasLoad) {
    for (const op of eventsBetween(recording.recorder.history, seen)) {
      seen++;
      const shape = workload.operations[op.f];
      if (shape === undefined || working.has(op.f)) continue;
      if (op.type !== 'invoke' && isAnswer(op, shape.refused !== undefined)) {
        working.add(op.f);
        failing.delete(op.f);
      } else if (op.type !== 'invoke' || !failing.has(op.f)) failing.set(op.f, op);
    }
    // Until then, a rare operation may still get its first turn.
    if (elapsedMs() + LOOK_MS >= dueMs) {
      if (failing.size === 0) break;
      const overdue = [...failing.values()].filter((op) => elapsedMs() >= limitOf(op));
      if (overdue.length > 0) {
        const names = sentenceList(overdue.map(({ f }) => `${workload.name}.${f}`));
        const waited = formatDuration(Math.max(...overdue.map(limitOf)));
        const text = `${names} did not succeed in ${waited} on the healthy cluster, so no fault was injected`;
        live.failures.give({ code: 'rehearsal-failed', text });
        break;
      }
      for (const [f, op] of failing) {
        if (op.error === undefined || reported.has(f)) continue;
        reported.add(f);
        observer.warning?.(
          `the faults wait up to ${formatDuration(limitOf(op))} for ${workload.name}.${f} to succeed: ${errorWithRequest(op)}`,
        );
      }
    }
    await nextPoll(cluster.clock, LOOK_MS, signals.work);
  }
  return Math.max(0, Math.ceil((elapsedMs() - dueMs) / 1_000) * 1_000);
}

function isAnswer(op: Op, canBeRefused: boolean): boolean {
  return op.type === 'ok' || op.error?.code === 'not-offered' || isExpectedError(op, canBeRefused);
}

/** Whether the server says that the request itself is wrong. */
function isRejected(op: Op): boolean {
  const status = httpStatusOf(op) ?? 0;
  return status >= 400 && status < 500 && !TEMPORARY.includes(status) && !suggestsStart(op);
}
