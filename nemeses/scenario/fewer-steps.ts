// The shorter variants of a scenario that shrinking tries.

import {
  hasRounds,
  type ScenarioParams,
  type ScenarioStep,
} from '../../src/faults/vocabulary/scenario.ts';
import { halves } from '../parts/narrowing.ts';
import { fewerRounds, partsOfRound } from './churn/fewer-rounds.ts';
import { hasFault } from './race.ts';

type Steps = readonly ScenarioStep[];

/** The shortest first. They have no `name`, because they differ from the catalog's scenario. */
export function fewerSteps({ name, ...params }: ScenarioParams): readonly ScenarioParams[] {
  const { trigger, ...untriggered } = params;
  const variants: ScenarioParams[] = (
    hasRounds(params) ? fewerRounds(params.steps) : shorter(params.steps).map(withoutIdleHeals)
  )
    .filter((steps) => (params.race ? steps.some((step) => 'race' in step) : hasFault(steps)))
    .map((steps) => ({ ...params, steps }))
    .filter((each) => each.churnMs === undefined || hasRounds(each));
  variants.push(...smallerRaces(params));
  if (trigger !== undefined) {
    const after = shorter(trigger.steps ?? []);
    variants.push(
      untriggered,
      ...after.map((steps) => ({ ...params, trigger: { ...trigger, steps } })),
    );
  }
  const distinct = new Map(variants.map((each) => [JSON.stringify(each), each]));
  return [...distinct.values()].sort((a, b) => stepCount(a) - stepCount(b));
}

function smallerRaces({ race, ...params }: ScenarioParams): readonly ScenarioParams[] {
  if (race === undefined) return [];
  const { operation, ...delay } = race;
  const steps = params.steps.filter((step) => !('race' in step));
  return [
    ...(hasFault(steps) ? [{ ...params, steps }] : []),
    ...halves(race.functions ?? []).map((functions) => ({
      ...params,
      race: { ...race, functions },
    })),
    ...(operation !== undefined && race.functions ? [{ ...params, race: delay }] : []),
  ];
}

/** A trigger counts as a step, and so do the operation and each function of a race. */
export function stepCount({ steps, trigger, race }: ScenarioParams): number {
  const raced = (race?.functions?.length ?? 0) + Number(race?.operation !== undefined);
  const length = steps.reduce(
    (sum, step) => sum + ('round' in step ? partsOfRound(step.round) : 1),
    0,
  );
  return length + raced + (trigger ? 1 + (trigger.steps?.length ?? 0) : 0);
}

/** A heal or a recovery is never removed alone: a correct system could fail the steps after it. */
function shorter(steps: Steps): readonly Steps[] {
  return steps.flatMap((step, index) => {
    if ('await' in step) return step.await === 'recovery' ? [] : [steps.toSpliced(index, 1)];
    const before = index === 0 ? [] : [steps.slice(0, index)];
    if ('heal' in step) return before;
    return [...before, 'inject' in step ? withoutFault(steps, index) : steps.toSpliced(index, 1)];
  });
}

/** Also removes the waits for the fault's effects, unless another fault begins with it. */
function withoutFault(steps: Steps, index: number): Steps {
  let end = index + 1;
  if (!('inject' in (steps[index - 1] ?? {}))) while ('await' in (steps[end] ?? {})) end++;
  return steps.toSpliced(index, end - index);
}

function withoutIdleHeals(steps: Steps): Steps {
  return steps.filter(
    (step, index) =>
      !('heal' in step) ||
      steps
        .slice(0, index)
        .some(
          (earlier) =>
            'inject' in earlier &&
            [earlier.on, 'all'].includes(step.heal) &&
            (step.only ?? earlier.inject) === earlier.inject,
        ),
  );
}
