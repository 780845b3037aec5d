// Supplies the diagnosis of failed nodes with the results and facts of a run.

import type { CheckResult } from '../../../checkers/checker.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import { nodeNames } from '../../system/node-names.ts';
import { hasRuntimeFailed } from '../../verdict/run-facts.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import { diagnoseNodes, type NodeResults } from './diagnose-nodes.ts';

export function diagnoseRun(
  run: PreparedRun,
  live: LiveRun | null,
  faults: readonly FaultRecord[],
): NodeResults {
  const { panics: watch, recovery, liveness, crashes, recoverWithinMs } = run;
  const { system, secrets } = run.dependencies;
  const panic = live?.failures.hasServed ? (watch?.result(secrets) ?? null) : null;
  const results = { panic, restart: restartOf(run), recovery, liveness };
  if (watch === null) return results;
  return diagnoseNodes(results, {
    ...{ watch, secrets, faults, crashes, recoverWithinMs },
    nodes: live?.cluster.nodes ?? nodeNames(run.spec),
    isApplication: system.recovery?.isApplication === true,
    groups: live?.topology.map.groups,
    needsAllNodes: system.progressCore === 'all',
  });
}

/** Null if a failed runtime may have caused the exits, or an invariant already reports them. */
function restartOf({ restart, doubts, invariants, dependencies }: PreparedRun): CheckResult | null {
  if (restart?.verdict !== 'invalid') return restart;
  if (hasRuntimeFailed(doubts)) return null;
  const { result } = invariants;
  const violated = result?.verdict === 'invalid' ? result.anomalies.map(({ kind }) => kind) : [];
  const isReported = dependencies.system.invariants?.some(
    ({ name, ofExits }) => ofExits !== undefined && violated.includes(name),
  );
  return isReported === true ? null : restart;
}
