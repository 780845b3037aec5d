// Describes a run whose plan consists of scenarios.

import { scenarioOf } from '../../../nemeses/index.ts';
import { formatDuration, formatElapsed } from '../../base/duration.ts';
import { count } from '../../base/text.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { RaceParams, RaceRecord } from '../../faults/vocabulary/race.ts';
import type { ScenarioRecord } from '../../faults/vocabulary/scenario.ts';
import type { RunResults } from '../../results/run.ts';
import type { RunSpec } from '../../run/types.ts';
import type { FaultPlan, PlannedFault } from '../../runtime/faults.ts';

export interface ScenarioNote {
  readonly text: string;
  readonly isWarning: boolean;
}

export function hasScenarios({ plan }: RunSpec): boolean {
  return plan?.some(scenarioOf) ?? false;
}

/** What a heading calls a written plan. */
export function planTitle(plan: FaultPlan): string {
  const scenarios = plan.flatMap((fault) => scenarioOf(fault) ?? []);
  if (scenarios.length === 0) return 'custom fault plan';
  const name = scenarios.length === 1 ? scenarios[0]?.name : undefined;
  return name === undefined ? count(scenarios.length, 'scenario') : `scenario ${name}`;
}

/** The length of the main phase. It ends with the last scenario, usually long before the time limit. */
export function mainPhaseText(spec: RunSpec, results: RunResults | null): string {
  const limit = formatDuration(spec.timeLimitMs);
  if (!hasScenarios(spec)) return limit;
  const { main, liveness, heal } = results?.phasesNs ?? {};
  const end = liveness ?? heal;
  if (main === undefined || end === undefined) return `at most ${limit}`;
  return formatElapsed((end - main) / 1e6);
}

/** The faults of a scenario follow the cluster's reactions, so they cannot be late. */
export function reportedFaults({ faults, scenarios }: RunResults): readonly FaultRecord[] {
  return scenarios === undefined ? faults : faults.map(({ planned, ...fault }) => fault);
}

/** One note for the scenarios that were performed, and one for the others. */
export function scenarioNotes(
  { plan }: RunSpec,
  { scenarios }: RunResults,
): readonly ScenarioNote[] {
  if (plan === null || scenarios === undefined) return [];
  return [false, true].flatMap((isWarning) => {
    const texts = plan.flatMap((fault) => {
      const record = scenarios.find(({ id }) => id === fault.id);
      return isWarning === (record?.outcome !== 'performed' || record.unmet !== undefined)
        ? scenarioText(fault, record)
        : [];
    });
    const title = `${count(texts.length, 'scenario')} ${isWarning ? 'not completed' : 'performed'}`;
    return texts.length === 0 ? [] : { text: `${title}: ${texts.join(', ')}`, isWarning };
  });
}

function scenarioText(fault: PlannedFault, record: ScenarioRecord | undefined): string {
  const { name, trigger, race } = scenarioOf(fault) ?? {};
  const label = name === undefined ? fault.id : `${fault.id} ${name}`;
  if (record === undefined) return `${label} (not started)`;
  // The run's violation or doubt gives the cause.
  if (record.outcome === 'unfinished') return `${label} (ended early)`;
  if (record.reason !== undefined) return `${label} (${record.reason})`;
  if (record.unmet !== undefined) return `${label} (not reached)`;
  if (record.churn !== undefined)
    return `${label} (${count(record.churn.rounds, 'round')}, ${count(record.churn.elections, 'election')})`;
  const remarks = [
    ...(trigger && record.there ? [`triggered by "${trigger.event}" on ${record.there}`] : []),
    ...(record.lacksFailover ? ['no new leader served'] : []),
    ...(record.install ? [`${record.install.node} installed a snapshot`] : []),
    ...(race && record.race ? raceRemarks(race, record.race) : []),
  ];
  return remarks.length === 0 ? label : `${label} (${remarks.join('; ')})`;
}

function raceRemarks(
  { operation, holdAt }: RaceParams,
  { operations, delayed, rare, limit }: RaceRecord,
): readonly string[] {
  return [
    holdAt && `held at "${holdAt}"`,
    delayed && `${count(delayed.length, 'function')} delayed`,
    rare && count(rare.length, 'rare function'),
    operations &&
      `${operation} succeeded in ${operations.succeeded} of ${count(operations.begun, 'attempt')}`,
    limit,
  ].flatMap((text) => text ?? []);
}
