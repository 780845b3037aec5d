// The points that stand for whole scenarios.

import { besideMain, scenarioNamed, scenarios } from '../../../nemeses/scenario/catalog.ts';
import { isChurn } from '../../../nemeses/scenario/churn/entry.ts';
import { faultsIn, stepFaultRecords } from '../../../nemeses/scenario/step-faults.ts';
import { splitName } from '../../../nemeses/scenario/targets.ts';
import { USUAL_FAILOVER_MS } from '../../faults/plan/rehearsal.ts';
import type { EventPoint, Point } from '../../faults/vocabulary/point.ts';
import type { ScenarioStep, StepFault } from '../../faults/vocabulary/scenario.ts';
import { runDefaults } from '../../run/defaults.ts';
import { pointId } from '../../run/points/selection.ts';
import { hasHolds } from '../races/race-points.ts';

/**
 * Rough weights that only divide the trials among runs. A promotion, a snapshot or a rolling
 * restart consists of several waits, and a trial at an event includes its scenario's steps and a recovery.
 */
const LENGTHS = { event: 6, long: 3, recovery: 2 };

export function scenarioPoint(scenario: string, hasLeader: boolean): EventPoint {
  const id = pointId('events', scenario);
  return {
    kind: 'events',
    id,
    phase: 'scenario',
    scenario,
    ...(!hasLeader && { hasNoRoles: true }),
  };
}

/** Such a point has the premises of its scenario. Any other is reached when its event or hold occurs. */
export function isWholeScenario(point: Point): boolean {
  return point.phase === 'scenario' || (point.phase === 'race' && !hasHolds(point.race));
}

/** Each forecast of a gate needs them for every pair of scenarios, and churn has hundreds. */
const faultsByScenario = new Map<string, readonly StepFault[]>();

export function faultsOfScenario({ scenario }: Pick<EventPoint, 'scenario'>): readonly StepFault[] {
  return faultsByScenario.getOrInsertComputed(scenario, () =>
    faultsIn(scenarioNamed(scenario) ?? { steps: [] }),
  );
}

/** Roughly, the number of waits in a trial of this point. */
export function lengthOf({ phase, scenario }: EventPoint): number {
  if (phase !== 'scenario') return LENGTHS.event;
  if (isChurn(scenario)) return RUN_LENGTH.usual;
  return (scenarioNamed(scenario)?.steps ?? []).reduce(
    (sum, step) =>
      sum +
      ('promote' in step || 'inTurn' in step || ('await' in step && step.await === 'snapshot')
        ? LENGTHS.long
        : Number('await' in step)),
    LENGTHS.recovery,
  );
}

/**
 * The parts of a scenario, in failovers. A promotion is a partition, an election and a recovery. A
 * restarted node must rejoin, and a delay or a stall lasts beyond its healing unless a power loss ends it.
 */
const DURATIONS = { promotion: 2.5, turns: 3, operations: 0.2, recovery: 0.7, restart: 1, slow: 2 };

/** Roughly, the time of a trial in failovers. Unlike `lengthOf`, it counts how long each wait is. */
export function durationOf(point: EventPoint, failoverMs = USUAL_FAILOVER_MS): number {
  if (point.phase !== 'scenario') return lengthOf(point);
  if (isChurn(point.scenario))
    return (
      churnMsOf(failoverMs) / Math.max(1_000, failoverMs) + DURATIONS.recovery + DURATIONS.restart
    );
  const faults = faultsOfScenario(point);
  const records = faults.map((name) => stepFaultRecords[name]);
  const outlastsHealing = records.some(({ hasLength }) => hasLength) && !faults.includes('power');
  return (scenarioNamed(point.scenario)?.steps ?? []).reduce(
    (sum, step) => sum + durationOfStep(step, failoverMs),
    DURATIONS.recovery +
      (records.some(({ stops }) => stops) ? DURATIONS.restart : 0) +
      (outlastsHealing ? DURATIONS.slow : 0),
  );
}

/**
 * How often a gate runs churn. Three runs are about a quarter of the work of a real server's gate. With
 * simulated node programs, a run takes less than half a second.
 */
export const CHURN_RUNS = { usual: 3, hosted: 24 };

/** The length of one run of churn. A cluster with a slow failover gets a few rounds too. */
export function churnMsOf(failoverMs: number): number {
  return Math.max(25_000, 6 * failoverMs);
}

function durationOfStep(step: ScenarioStep, failoverMs: number): number {
  if ('promote' in step) return DURATIONS.promotion;
  if ('inTurn' in step || ('inject' in step && step.inject === 'rollout')) return DURATIONS.turns;
  if (!('await' in step)) return 0;
  if (step.await === 'writes' || step.await === 'reads') return DURATIONS.operations;
  if (step.await === 'recovery' || step.await === 'repair') return DURATIONS.recovery;
  if (step.fullLimit)
    return Math.max(step.failovers ?? 1, runDefaults.failoverWithinMs / failoverMs);
  return step.await === 'time' ? (step.failovers ?? 1) : 1;
}

/** Such a wait lasts as long as a failover may take, however short the other waits are. */
export function waitsFullLimit({ scenario }: EventPoint): boolean {
  return (scenarioNamed(scenario)?.steps ?? []).some((step) => 'await' in step && step.fullLimit);
}

/** In the units of `lengthOf`. */
export const RUN_LENGTH = {
  /** About four simple scenarios. A race may fail only once, and a short run has fewer candidates. */
  usual: 18,
  /** About ten. Scenarios are decided only by the final check, so this bounds what a lost run wastes. */
  maximum: 42,
};

export function totalLength(tasks: readonly { readonly point: EventPoint }[]): number {
  return tasks.reduce((sum, { point }) => sum + lengthOf(point), 0);
}

export function needsOwnCluster(point: Pick<EventPoint, 'scenario'>): boolean {
  return faultsOfScenario(point).some((name) => stepFaultRecords[name].needsOwnCluster);
}

/** Whether `--only` lists nothing but scenarios, by name or, without a target, by id. */
export function namesOnlyScenarios(only: readonly string[] = []): boolean {
  const known = [...scenarios, ...besideMain].flatMap(({ name }) => [
    name,
    scenarioPoint(name, true).id,
  ]);
  return (
    only.length > 0 &&
    only.every(
      (text) => isChurn(text) || known.includes(splitName(text).base.replace(/:scenario$/, '')),
    )
  );
}
