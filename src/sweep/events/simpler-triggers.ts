// Orders the triggers of a violation by their complexity, and lists the simpler ones to try.

import { LONE_FAULTS, type Scenario, scenarioNamed } from '../../../nemeses/scenario/catalog.ts';
import { faultsIn, stepFaultRecords } from '../../../nemeses/scenario/step-faults.ts';
import { joinName, splitName } from '../../../nemeses/scenario/targets.ts';
import { type EventPoint, type PointFault, triggerOf } from '../../faults/vocabulary/point.ts';
import { triggerFaults } from '../../faults/vocabulary/scenario.ts';
import { faultsOfScenario } from './scenario-points.ts';

type Trigger = Pick<EventPoint, 'scenario' | 'event' | 'race'>;

/** Negative if `one` is simpler: it needs no race, no event, or else fewer faults, or else fewer steps. */
export function compareTriggers(one: Trigger, other: Trigger): number {
  if (one.race ?? other.race)
    return Number(one.race !== undefined) - Number(other.race !== undefined);
  if ((one.event ?? other.event) !== undefined)
    return Number(one.event !== undefined) - Number(other.event !== undefined);
  const stepsOf = ({ scenario }: Trigger): number => scenarioNamed(scenario)?.steps.length ?? 0;
  return (
    faultsOfScenario(one).length - faultsOfScenario(other).length || stepsOf(one) - stepsOf(other)
  );
}

/** Each fault alone, and then a shorter scenario, on the same group. `hasPassed` excludes some. */
export function simplerScenarios(
  { point, effect }: PointFault & { readonly point: EventPoint },
  applicable: readonly Scenario[],
  hasPassed: (scenario: string) => boolean,
): readonly string[] {
  if (scenarioNamed(point.scenario)?.restarts) return [];
  const { target } = splitName(point.scenario);
  const trigger = triggerOf(effect);
  const own = applicable.filter(({ name }) => name === point.scenario).flatMap(faultsIn);
  const faults = trigger ? [trigger.inject] : own;
  const isCandidate = (scenario: string): boolean =>
    compareTriggers({ scenario }, point) < 0 && !hasPassed(scenario);
  const alone = triggerFaults
    .filter((name) => faults.includes(name))
    .flatMap((name) => Object.values(LONE_FAULTS[name]))
    .map((name) => joinName(name, target))
    .filter(isCandidate);
  // The scenario of an event has passed, but its bug may depend on chance.
  if (trigger) return [...new Set([...alone, point.scenario])];
  // One fault is simple enough, but a crash may have the same effect on every node.
  if (own.length === 1) return own.some((name) => stepFaultRecords[name].stops) ? alone : [];
  const shorter = applicable.find(
    (each) =>
      splitName(each.name).target === target &&
      isCandidate(each.name) &&
      !alone.includes(each.name) &&
      kindsOf(faultsIn(each)) === kindsOf(own),
  );
  return shorter ? [...alone, shorter.name] : alone;
}

function kindsOf(faults: readonly string[]): string {
  return [...new Set(faults)].sort().join();
}
