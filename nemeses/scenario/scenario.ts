// A sequence of faults by role. src/run/scenarios performs its steps, and each of its faults is
// recorded as an ordinary one.

import { assert } from '../../src/base/errors.ts';
import type { ChurnRound } from '../../src/faults/vocabulary/churn.ts';
import { defineNemesis, type FieldProblem } from '../../src/faults/vocabulary/nemesis.ts';
import {
  hasRounds,
  type ScenarioParams,
  type ScenarioStep,
  type StepCondition,
  watchesFiles,
} from '../../src/faults/vocabulary/scenario.ts';
import { needsLeave } from './churn/fewer-rounds.ts';
import { fewerSteps } from './fewer-steps.ts';
import { raceProblems } from './race.ts';
import { scenarioSchema } from './schema.ts';
import { faultsIn, type StepFaultRecord, stepFaultRecords, unaimedFields } from './step-faults.ts';

/** The further fields of an `await`, and the conditions that take each. */
const AWAIT_FIELDS: Readonly<Record<string, readonly StepCondition[]>> = {
  failovers: ['failover', 'time'],
  restart: ['snapshot'],
  idle: ['writes', 'failover'],
  impatient: ['time'],
  brief: ['time'],
  unlessFixed: ['failover'],
  fullLimit: ['failover'],
};

/** The further fields of each kind of step. */
const FIELDS: Readonly<Record<string, readonly string[]>> = {
  inject: ['on', 'from', 'failovers', 'inTurn', 'sync', 'unsynced'],
  heal: ['only'],
  await: Object.keys(AWAIT_FIELDS),
  promote: [],
  race: [],
  transfer: [],
  round: [],
};

export const scenario = defineNemesis<{ readonly params: ScenarioParams }, object>({
  name: 'scenario',
  summary: 'injects a sequence of faults by role, and waits for the reactions of the cluster',
  onRequestOnly: true,
  durationMs: { minimum: 60_000, maximum: 60_000 },
  // Only for the example in an error message.
  draw: () => ({ params: { steps: [{ inject: 'isolate', on: 'leader' }, { await: 'failover' }] } }),
  schema: { params: scenarioSchema },
  problems: ({ params }) => [
    ...raceProblems(params),
    ...(params.churnMs === undefined || hasRounds(params)
      ? []
      : [{ field: 'params/churnMs', message: 'needs a step with round' }]),
    ...params.steps.flatMap((step, index) => stepProblems(step, `params/steps/${index}`, false)),
    ...(params.trigger?.steps ?? []).flatMap((step, index) =>
      stepProblems(step, `params/trigger/steps/${index}`, true),
    ),
  ],
  unbearable: ({ params }, nodes, tolerance) =>
    [...new Set(faultsIn(params))]
      .filter(
        (name) =>
          stepFaultRecords[name].nemesis.unbearable?.(unaimedFields(name), nodes, tolerance).length,
      )
      .map((name) => ({
        field: 'params/steps',
        message: `${name} needs a system that tolerates it; see \`disks\` in its config`,
      })),
  needs: ({ params }) => [
    ...[...new Set(faultsIn(params))].flatMap((name) =>
      stepFaultRecords[name].nemesis.needs(unaimedFields(name)),
    ),
    ...(watchesFiles(params) ? (['file-faults'] as const) : []),
    ...(params.race?.functions || params.race?.learn ? (['trace-functions'] as const) : []),
  ],
  asScenario: ({ params }) => params,
  resolve: () => ({}),
  resolvedSchema: {},
  actors: () => [],
  asks: () => ({}),
  evidence() {
    assert(false, 'each fault of a scenario has its own evidence');
  },
  evidenceRules: [],
  text: () => '',
  narrower: (fields) => fewerSteps(fields.params).map((params) => ({ params })),
  among: (fields) => fields,
});

function stepProblems(
  step: ScenarioStep,
  field: string,
  hasThere: boolean,
): readonly FieldProblem[] {
  const kinds = Object.keys(FIELDS);
  const kind = kinds.find((each) => each in step);
  if (kind === undefined) return [{ field, message: `needs one of ${kinds.join(', ')}` }];
  if (kind === 'inject' && !('on' in step))
    return [{ field: `${field}/on`, message: 'is required' }];
  if ('round' in step && Object.keys(step).length === 1)
    return roundProblems(step.round, `${field}/round`);
  return Object.entries(step).flatMap(([name, value]) => {
    const path = `${field}/${name}`;
    if (name !== kind && !FIELDS[kind]?.includes(name))
      return { field: path, message: `cannot be combined with ${kind}` };
    if ('inject' in step && !appliesTo(name, stepFaultRecords[step.inject]))
      return { field: path, message: `does not apply to ${step.inject}` };
    if ('await' in step && AWAIT_FIELDS[name]?.includes(step.await) === false)
      return { field: path, message: `does not apply to ${step.await}` };
    if (value !== 'there' || hasThere) return [];
    return { field: path, message: 'can be "there" only in the steps of a trigger' };
  });
}

function roundProblems(round: ChurnRound, field: string): readonly FieldProblem[] {
  const { followerCrashes = [], voterCrash, leave } = round;
  if (leave === undefined && needsLeave(round))
    return [{ field: `${field}/leave`, message: 'is required with stall or voterCrash' }];
  const faults = [
    ...followerCrashes.map((each, index) => [`followerCrashes/${index}`, each] as const),
    ['voterCrash', voterCrash] as const,
    ['leave', leave] as const,
  ];
  return faults.flatMap(([path, fault]) =>
    Object.keys(fault ?? {}).flatMap((name) =>
      fault === undefined || appliesTo(name, stepFaultRecords[fault.inject])
        ? []
        : { field: `${field}/${path}/${name}`, message: `does not apply to ${fault.inject}` },
    ),
  );
}

function appliesTo(field: string, record: StepFaultRecord): boolean {
  const { nemesis, hasPeers, hasLength, awaitsCrash } = record;
  if (field === 'sync' || field === 'unsynced') return awaitsCrash === true;
  if (field === 'from') return hasPeers === true;
  if (field === 'failovers') return hasLength === true;
  return field !== 'inTurn' || nemesis.procedure === undefined;
}
