// Extends the plan of a sweep's run by one scenario, if its cluster has passed the others.

import { scenarioOf } from '../../../nemeses/index.ts';
import type { FaultController } from '../../faults/controller.ts';
import type { ScenarioParams, ScenarioRecord } from '../../faults/vocabulary/scenario.ts';
import type { FaultPlan, PlannedFault } from '../../runtime/faults.ts';
import { doubtFailureRate } from '../judging/failure-rate.ts';
import type { LiveRun } from '../live/live-run.ts';
import { showsViolation } from '../stages/known-violation.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import { storeResolvedPlan } from '../stages/store.ts';

/** Undefined if the run should end. Only its final check decides the scenarios so far. */
export async function nextScenario(
  run: PreparedRun,
  live: LiveRun,
  controller: FaultController,
  records: readonly ScenarioRecord[],
): Promise<PlannedFault | undefined> {
  const { observer } = run.dependencies;
  const { signals, topology } = live;
  if (observer.nextScenario === undefined || !isSound(run, live, controller)) return undefined;
  // An operator may have started the members with other arguments, or replaced their data.
  if (run.warnings.some(({ code }) => code === 'operator-step')) return undefined;
  if (records.length === 1 && failedWithoutFaults(run, live, controller)) return undefined;
  if ((await showsViolation(run, live)) || signals.work.aborted) return undefined;
  const chosen = observer.nextScenario({
    scenarios: records,
    warnings: run.warnings,
    durationsMs: run.phases.durationsMs,
    ...(topology.found && { topology: topology.found }),
    ...(topology.observed && { cluster: topology.observed }),
  });
  const fault = await unlessAborted(chosen, signals.work);
  if (fault !== undefined) replacePlan(run, [...run.plan, fault]);
  return fault;
}

/** A plan with one scenario may become a regression test, which must not pass without its event. */
export function closePlan(run: PreparedRun, records: readonly ScenarioRecord[]): void {
  if (records.some(({ churn }) => churn))
    replacePlan(
      run,
      run.plan.map((fault, index) => withBegunRounds(fault, records[index])),
    );
  if (run.dependencies.observer.nextScenario === undefined || run.plan.length > 1) return;
  replacePlan(
    run,
    run.plan.map(({ mayMiss: _, ...fault }) => fault),
  );
}

/** A repetition then performs the same rounds, however fast its cluster is. */
function withBegunRounds(fault: PlannedFault, record: ScenarioRecord | undefined): PlannedFault {
  const { churnMs, ...params } = scenarioOf(fault) as ScenarioParams;
  if (churnMs === undefined || record?.churn === undefined) return fault;
  let left = record.churn.rounds;
  const steps = params.steps.filter((step) => !('round' in step) || left-- > 0);
  return { ...fault, params: { ...params, steps } };
}

/** False if the run cannot be `valid`, so that a further scenario would have to be repeated. */
function isSound(run: PreparedRun, live: LiveRun, controller: FaultController): boolean {
  if (live.signals.work.aborted || live.recovery?.failure || live.exits.hasAbandonedNode)
    return false;
  if (run.doubts.length + live.failures.doubts.length + controller.problems.length > 0)
    return false;
  return controller.records.every(({ evidence }) => evidence.effective || evidence.missed);
}

function failedWithoutFaults(
  run: PreparedRun,
  live: LiveRun,
  { records: faults }: FaultController,
): boolean {
  const heal = Math.min(live.cluster.clock.now(), ...faults.map(({ injectedAt }) => injectedAt));
  const doubts = doubtFailureRate(live.recording.recorder.history, {
    ...{ faults, hasProfile: false, checksEachNode: live.nodes !== null },
    operations: run.dependencies.workload.operations,
    phasesNs: { ...run.phases.startsNs, heal },
    topology: live.topology.found ?? undefined,
  });
  return doubts.length > 0;
}

function replacePlan(run: PreparedRun, plan: FaultPlan): void {
  run.plan = plan;
  run.spec = { ...run.spec, plan };
  storeResolvedPlan(run);
}

function unlessAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const end = (): void => resolve(undefined);
    signal.addEventListener('abort', end);
    work.then(resolve, reject).finally(() => signal.removeEventListener('abort', end));
  });
}
