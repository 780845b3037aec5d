// Reads the fault plan that `--plan` names.

import { faultKinds, kindNamed } from '../../nemeses/index.ts';
import { assert, InputError } from '../base/errors.ts';
import { count } from '../base/text.ts';
import { changeProblems, sparesFor } from '../faults/plan/changes.ts';
import { makePlan } from '../faults/plan/make-plan.ts';
import { type PlanProblem, planProblems, unbearableFaults } from '../faults/plan/rules.ts';
import { planSchema } from '../faults/plan/schema.ts';
import type { Nemesis } from '../faults/vocabulary/nemesis.ts';
import { NO_TOLERANCE } from '../faults/vocabulary/nemesis.ts';
import type { FaultPlan, PlannedFault } from '../runtime/faults.ts';
import { type NamedNodes, nodeNames } from '../system/node-names.ts';
import { declaredOperations } from '../system/race-operations.ts';
import type { System } from '../system/system.ts';
import { checkJson, type ExampleFor, readJsonFile } from './json-file.ts';

/**
 * Throws an `InputError` where it cannot be carried out on so many nodes within this time, or
 * would destroy what the system holds the last good copy of.
 */
export function readPlanFile(path: string, run: PlannedRun): FaultPlan {
  const plan = readJsonFile(path, planSchema, examplesFor(run)) as FaultPlan;
  checkPlan(`${path}: `, plan, run);
  return plan;
}

/** The same for the `plan` of a request: a path, or the plan itself. */
export function readPlan(given: FaultPlan | string, run: PlannedRun): FaultPlan {
  if (typeof given === 'string') return readPlanFile(given, run);
  checkJson('--plan', given, planSchema, examplesFor(run));
  checkPlan('--plan: ', given, run);
  return given;
}

function examplesFor(run: PlannedRun): ExampleFor {
  return (place, value) => {
    const [, index = '0'] = place.split('/');
    const { kind } = (Array.isArray(value) ? value[Number(index)] : null) ?? {};
    const example = exampleFault(kind, run);
    return place === '' ? [example] : example;
  };
}

/** A fault of that kind as a run like this one draws it; of the first kind where there is none. */
function exampleFault(kind: unknown, { timeLimitMs, system, ...run }: PlannedRun): PlannedFault {
  const nemesis = kindNamed(String(kind)) ?? faultKinds[0];
  const spec = { plan: null, seed: 1, timeLimitMs: Math.max(timeLimitMs, EXAMPLE_RUN_MS) };
  // A run of too few nodes has no faults of some kinds.
  const names =
    run.nodes < system.nodes.default ? nodeNames({ nodes: system.nodes.default }) : nodeNames(run);
  const parts = { nodes: names, nemeses: nemesis === undefined ? [] : [nemesis], system };
  const [fault] = makePlan(spec, { ...parts, intensity: null });
  assert(fault !== undefined, 'a run of a minute has faults');
  return nemesis?.script === undefined ? fault : simplest(fault, nemesis);
}

/** A generated script has too many steps for a hint. */
function simplest(fault: PlannedFault, nemesis: Nemesis): PlannedFault {
  const [simpler] = nemesis.narrower?.(fault) ?? [];
  return simpler === undefined ? fault : simplest({ ...fault, ...simpler }, nemesis);
}

/** Long enough for every kind of fault to be drawn. */
const EXAMPLE_RUN_MS = 60_000;

/** What a plan must fit to. */
export interface PlannedRun extends NamedNodes {
  readonly timeLimitMs: number;
  readonly system: System;
}

/**
 * Throws an `InputError` where a plan of the right shape cannot be carried out; `place` is where it
 * stands.
 */
export function checkPlan(place: string, plan: FaultPlan, run: PlannedRun): void {
  const problems = problemsOfPlan(plan, run);
  const [first] = problems;
  if (first === undefined) return;
  const more = problems.length - 1;
  throw new InputError({
    message: `${place}${first.path} ${first.message}`,
    hint:
      more === 0
        ? (first.remedy ?? 'correct the plan or the settings of the run')
        : `and ${count(more, 'more problem')}`,
  });
}

export function problemsOfPlan(
  plan: FaultPlan,
  { timeLimitMs, system, ...run }: PlannedRun,
): readonly (PlanProblem & { readonly remedy?: string })[] {
  const names = nodeNames(run);
  const nodes = [...names, ...sparesFor(plan, system, names)];
  const limits = { nodes, timeLimitMs, roles: system.roles, named: system.targets ?? [] };
  const own = (system.faults ?? []).map(({ name }) => name);
  const operations = declaredOperations(system);
  const moments = (system.moments ?? []).map(({ name }) => name);
  return [
    ...planProblems(plan, { ...limits, moments, own, operations, stubs: system.stubs ?? [] }),
    ...unbearableFaults(plan, names, system.disks ?? NO_TOLERANCE),
    ...changeProblems(plan, { system, nodes: names }).map(({ fault, field, ...problem }) => ({
      // The faults of a scenario have its id, but are not in the plan.
      path: plan.includes(fault)
        ? `/${plan.indexOf(fault)}/${field}`
        : `/${plan.findIndex(({ id }) => id === fault.id)}/params/steps`,
      ...problem,
    })),
  ];
}
