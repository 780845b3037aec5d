// A run whose cluster did not come up after a fault in its first start has a result, not an error.

import { HarnessError, messageOf, NodeError, OrdealError } from '../../base/errors.ts';
import { recoveryResult } from '../recovery/result.ts';
import type { PreparedRun } from './prepare.ts';
import { storeExploredPlan } from './store.ts';

/** Returns false if no fault explains the error. */
export function recordFailedStart(run: PreparedRun, error: unknown): boolean {
  if (run.points === null || run.dependencies.signal.aborted) return false;
  const { records: faults, start, faults: controller, error: failure } = run.points.session;
  if (faults.length === 0 || controller !== null) return false;
  const isOfSystem =
    error instanceof NodeError ||
    (error instanceof OrdealError && !(error instanceof HarnessError));
  if (!start.signal.aborted && !isOfSystem) return false;
  storeExploredPlan(run);
  const { limitMs, obstacle } = start;
  const why = start.signal.aborted ? obstacle.text : messageOf(error);
  run.doubts.push({ code: 'no-recovery', text: `the cluster did not start: ${why}` });
  if (!start.signal.aborted) return true;
  run.recovery = recoveryResult({
    ...{ faults, limitMs, crashes: [], isGuaranteed: true, isOnlyCheck: false },
    failure: { faults: faults.slice(-1), obstacle, waitedMs: limitMs, starvation: null },
    exemption: failure === null ? null : messageOf(failure),
  }).result;
  return true;
}
