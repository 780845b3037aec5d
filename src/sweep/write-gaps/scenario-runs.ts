// Measures the scenarios of each run, and chooses the run that represents each scenario of a sweep.

import { basename, join } from 'node:path';
import { groupBy } from '../../../checkers/group-by.ts';
import { scenarioOf } from '../../../nemeses/index.ts';
import type { Workload } from '../../../workloads/workload.ts';
import { InputError } from '../../base/errors.ts';
import type { PointFault } from '../../faults/vocabulary/point.ts';
import { changesState } from '../../history/writes.ts';
import type { RunResults } from '../../results/run.ts';
import { readStoredPlan } from '../../run/stored/stored-run.ts';
import type { PlannedSweep } from '../plan-sweep.ts';
import type { FinishedRun } from '../sweep-runs.ts';
import type { SweepResults, SweepViolation, SweptScenario } from '../types.ts';
import { plannedWorkload } from '../workloads.ts';
import { longestGap } from './longest-gap.ts';
import { activityOf, type RunActivity, readActivity } from './read-activity.ts';

type Decided = Pick<SweepResults, 'violations' | 'runs' | 'points'>;

export interface MeasuredRun {
  readonly results: RunResults;
  readonly activity: RunActivity;
  readonly concurrency: number;
}

/** The scenarios of a sweep in progress, including those before a resume. */
export class ScenarioRuns {
  readonly #sweep: PlannedSweep;
  readonly #all: SweptScenario[];

  constructor(sweep: PlannedSweep) {
    this.#sweep = sweep;
    this.#all = [...(sweep.stored?.scenarios ?? [])];
  }

  observe({ name, results, workload }: FinishedRun): void {
    if (results.scenarios === undefined) return;
    const { planned, chosen } = plannedWorkload(this.#sweep, workload);
    const directory = join(this.#sweep.directory, name);
    const read = (): MeasuredRun => ({
      results,
      activity: readActivity(directory, writeOperationsOf(chosen.workload)),
      concurrency: planned.spec.concurrency,
    });
    this.#all.push(...measureScenarios(directory, read));
  }

  results(decided: Decided): Pick<SweepResults, 'scenarios' | 'writeOperations'> {
    const scenarios = chooseRuns(this.#all, decided);
    if (scenarios.length === 0) return {};
    const { workloads = [this.#sweep] } = this.#sweep;
    const writes = workloads.flatMap(({ chosen }) => writeOperationsOf(chosen.workload));
    return { scenarios, writeOperations: [...new Set(writes)] };
  }
}

export function writeOperationsOf({ operations }: Pick<Workload, 'operations'>): readonly string[] {
  return Object.keys(operations).filter((f) => changesState({ f }, operations));
}

/**
 * Leaves out the scenarios with a trigger or a race, and calls `read` only if others remain. Empty if
 * the run's files cannot be read, because no verdict depends on these measurements.
 */
export function measureScenarios(
  directory: string,
  read: () => MeasuredRun | null,
): readonly SweptScenario[] {
  try {
    const planned = (readStoredPlan(directory) ?? []).flatMap((fault) => {
      const { name, trigger, race } = scenarioOf(fault) ?? {};
      return name === undefined || trigger || race ? [] : { name, id: fault.id };
    });
    const measured = planned.length === 0 ? null : read();
    if (measured === null) return [];
    return planned.flatMap(
      (each) => measure({ ...each, run: basename(directory) }, measured) ?? [],
    );
  } catch (error) {
    if (error instanceof InputError) return [];
    throw error;
  }
}

function measure(
  scenario: Pick<SweptScenario, 'name' | 'run' | 'id'>,
  { results, activity, concurrency }: MeasuredRun,
): SweptScenario | null {
  const record = results.scenarios?.find(({ id }) => id === scenario.id);
  if (record === undefined) return null;
  const own = activityOf(record, activity, results.faults);
  const writeGap = own && longestGap(own, { concurrency, hasShards: hasShards(results) });
  const isReached = record.outcome === 'performed' && record.unmet === undefined;
  return { ...scenario, isReached, ...(writeGap && { writeGap }) };
}

/** A group that elects no other one holds data. */
function hasShards({ topology, cluster }: RunResults): boolean {
  const groups = cluster?.groups ?? [];
  const withData = groups.filter(({ name }) => groups.every((each) => each.electedBy !== name));
  return topology?.kind === 'sharded' || withData.length > 1;
}

/** Whether the sweep attributes the violation to this scenario, or first saw it there. */
export function isFoundIn({ faults, appearedIn }: SweepViolation, scenario: string): boolean {
  return isScenario(appearedIn ?? faults.at(-1), scenario);
}

export function isScenario(fault: Pick<PointFault, 'point'> | undefined, name: string): boolean {
  return fault?.point.phase === 'scenario' && fault.point.scenario === name;
}

/** One for each scenario that the sweep has not skipped, or that is the trigger of a violation. */
export function chooseRuns(
  all: readonly SweptScenario[],
  { violations, runs, points }: Decided,
): readonly SweptScenario[] {
  const verdicts = new Map(runs.map(({ directory, verdict }) => [directory, verdict]));
  return [...groupBy(all, ({ name }) => name)].flatMap(([name, candidates]) => {
    const status = points.find((each) => isScenario(each, name))?.trials.scenario ?? 'skipped';
    const shownIn = violations.filter((each) => isFoundIn(each, name)).map(({ run }) => run);
    if (status === 'skipped' && shownIn.length === 0) return [];
    const verdict = status === 'violated' ? 'invalid' : 'valid';
    const preferences: readonly ((each: SweptScenario) => boolean | number)[] = [
      ({ run }) => shownIn.includes(run),
      ({ run }) => verdicts.get(run) === verdict,
      // In a shared run, another scenario may have caused the violation.
      ({ run }) => verdict === 'invalid' && all.filter((each) => each.run === run).length === 1,
      ({ isReached }) => isReached,
      ({ writeGap }) => writeGap?.ms ?? 0,
    ];
    const compare = (a: SweptScenario, b: SweptScenario): number =>
      preferences.map((of) => Number(of(b)) - Number(of(a))).find(Boolean) ?? 0;
    return candidates.toSorted(compare).slice(0, 1);
  });
}
