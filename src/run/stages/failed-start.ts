// A run whose cluster did not come up after a fault in its first start has a result, not an error.

import { HarnessError, HookError, messageOf, NodeError, OrdealError } from '../../base/errors.ts';
import { failedRehearsalOf, hasRuntimeFailed } from '../../verdict/run-facts.ts';
import type { PointSession } from '../points/session.ts';
import { recoveryResult } from '../recovery/result.ts';
import type { Obstacle } from '../recovery/service.ts';
import type { PreparedRun } from './prepare.ts';
import { storeExploredPlan } from './store.ts';

/** Returns false if no fault explains the error. */
export function recordFailedStart(run: PreparedRun, error: unknown): boolean {
  if (run.points === null || run.dependencies.signal.aborted) return false;
  if (error instanceof HookError) return false;
  const { records: faults, start, faults: controller } = run.points.session;
  if (faults.length === 0 || controller !== null) return false;
  const isOfSystem =
    error instanceof NodeError ||
    (error instanceof OrdealError && !(error instanceof HarnessError));
  if (!start.signal.aborted && !isOfSystem) return false;
  const why = start.signal.aborted ? start.obstacle.text : messageOf(error);
  run.doubts.push({ code: 'no-recovery', text: `the cluster did not start: ${why}` });
  const obstacle = start.signal.aborted ? start.obstacle : unserved(run.points.session, why);
  recordObstacle(run, run.points.session, obstacle);
  return true;
}

/** A service may come up with half of its schema. */
export function recordFailedRehearsal(run: PreparedRun): void {
  const doubt = failedRehearsalOf(run);
  const session = run.points?.session;
  if (doubt === undefined || session === undefined || session.records.length === 0) return;
  recordObstacle(
    run,
    session,
    unserved(session, doubt.text.replace(' before the first fault', '')),
  );
}

function unserved({ start }: PointSession, text: string): Obstacle {
  return { kind: 'not-recovered', text, isCertain: start.mustServe, ops: [] };
}

function recordObstacle(run: PreparedRun, session: PointSession, obstacle: Obstacle): void {
  const { records: faults, start, error } = session;
  const { limitMs } = start;
  storeExploredPlan(run);
  run.recovery = recoveryResult({
    ...{ faults, limitMs, crashes: [], isGuaranteed: true, isOnlyCheck: false },
    failure: { faults: faults.slice(-1), obstacle, waitedMs: limitMs, starvation: null },
    exemption: error !== null || hasRuntimeFailed(run.doubts) ? 'the runtime failed' : null,
  }).result;
}
