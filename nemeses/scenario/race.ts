// The rules for the race of a scenario, and the fault that delays its functions.

import type { FieldProblem } from '../../src/faults/vocabulary/nemesis.ts';
import type { RaceParams } from '../../src/faults/vocabulary/race.ts';
import type { ScenarioParams, ScenarioStep } from '../../src/faults/vocabulary/scenario.ts';
import type { NodeId } from '../../src/node/types.ts';
import type { FaultFields } from '../../src/runtime/faults.ts';
import { delayFunctions } from '../delay-functions/delay-functions.ts';
import { faultsIn } from './step-faults.ts';

/** Long enough for a local request, and far below the usual election timeouts. */
const DELAY_MS = 20;

export function raceDelay(
  { functions, delayMs = DELAY_MS, repeat }: RaceParams,
  nodes: readonly NodeId[],
): FaultFields & { readonly kind: string } {
  return {
    kind: delayFunctions.name,
    targets: { select: 'nodes', nodes },
    params: { functions, delayMs, ...(repeat && { repeat }) },
  };
}

/** Whether a step disturbs the cluster between the recoveries before and after the race step. */
export function hasTransition(steps: readonly ScenarioStep[]): boolean {
  let [isDisturbed, hasBegun] = [false, false];
  for (const step of steps) {
    const isRecovery = 'await' in step && step.await === 'recovery';
    if (isRecovery && hasBegun) break;
    hasBegun ||= 'race' in step;
    isDisturbed = !isRecovery && (isDisturbed || 'inject' in step || 'promote' in step);
  }
  return isDisturbed;
}

/** Whether it is a race without a fault, an operation or a delay. A sweep learns from such a race. */
export function onlyObserves({ race, steps }: ScenarioParams = { steps: [] }): boolean {
  return race !== undefined && !race.operation && !race.functions && !hasFault(steps);
}

export function hasFault(steps: readonly ScenarioStep[]): boolean {
  return steps.some((step) =>
    'round' in step
      ? faultsIn({ steps: [step] }).length > 0 || step.round.transfer !== undefined
      : ['inject', 'promote', 'transfer'].some((kind) => kind in step),
  );
}

export function raceProblems({ race, steps, trigger }: ScenarioParams): readonly FieldProblem[] {
  if (race === undefined) return [];
  const [mode, other] = (['functions', 'holdAt', 'learn'] as const).filter((name) => race[name]);
  const rules: readonly (readonly [isBroken: boolean, field: string, message: string])[] = [
    [
      steps.filter((step) => 'race' in step).length !== 1,
      '',
      'needs exactly one race step, such as { "race": "follower" }',
    ],
    [trigger !== undefined, '', 'cannot be combined with trigger'],
    [other !== undefined, `/${other}`, `cannot be combined with ${mode}`],
    [race.holdAt !== undefined && race.operation === undefined, '/holdAt', 'needs operation'],
    [race.delayMs !== undefined && race.functions === undefined, '/delayMs', 'needs functions'],
    [race.repeat === true && race.functions === undefined, '/repeat', 'needs functions'],
  ];
  return rules.flatMap(([isBroken, field, message]) =>
    isBroken ? { field: `params/race${field}`, message } : [],
  );
}
