// Holds back the faults of `ordeal validate` until each operation works on the healthy cluster.

import { nextPoll } from '../../base/clock.ts';
import { formatDuration } from '../../base/duration.ts';
import { sentenceList } from '../../base/text.ts';
import { errorWithRequest, isExpectedError } from '../../history/expected-error.ts';
import { eventsBetween } from '../../history/recorded-history.ts';
import type { Op } from '../../history/types.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { PreparedRun } from './prepare.ts';
import { defaultLimitMs } from './recover.ts';

const LOOK_MS = 100;
/** The healthy time between the end of the wait and the first fault. */
const LEAD_MS = 500;

/**
 * Resolves to the time by which the plan must be delayed. Ends the run if an operation gets neither
 * a success nor a regular refusal for the run's whole length and the recovery limit. No status shortens
 * the wait, because a server may return 401 or 404 until its users or its database exist.
 */
export async function awaitOperations(run: PreparedRun, live: LiveRun): Promise<number> {
  const { spec, plan, dependencies } = run;
  const { system, workload, observer } = dependencies;
  const { cluster, signals, recording, recovery } = live;
  const start = cluster.clock.now();
  const elapsedMs = (): number => (cluster.clock.now() - start) / 1e6;
  const dueMs = (plan[0]?.at ?? 0) - LEAD_MS;
  const limitMs =
    Math.max(spec.timeLimitMs, system.recovery?.startWithinMs ?? 0) +
    Math.max(run.recoverWithinMs, defaultLimitMs(live));
  const limit = formatDuration(limitMs);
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
      if (elapsedMs() >= limitMs) {
        const names = sentenceList([...failing.keys()].map((f) => `${workload.name}.${f}`));
        const text = `${names} did not succeed in ${limit} on the healthy cluster, so no fault was injected`;
        live.failures.give({ code: 'rehearsal-failed', text });
        break;
      }
      for (const [f, op] of failing) {
        if (op.error === undefined || reported.has(f)) continue;
        reported.add(f);
        observer.warning?.(
          `the faults wait up to ${limit} for ${workload.name}.${f} to succeed: ${errorWithRequest(op)}`,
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
