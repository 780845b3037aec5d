// Fits the variants of a change into the time that the required tests leave.

import { INSTALL_SECONDS, PLANNED_SECONDS, VARIANT_SECONDS } from './budget.ts';
import { durations, secondsInLane, type Task } from './durations.ts';
import { LANES, laneOf } from './file-groups.ts';

export interface Plan {
  readonly tasks: readonly Task[];
  /** The variants that did not fit. The rotation reaches them later. */
  readonly postponed: readonly Task[];
}

export function planLanding(required: readonly Task[], variants: readonly Task[]): Plan {
  const fixed = required.reduce(including, []);
  const laneSecondsMax = PLANNED_SECONDS - INSTALL_SECONDS - durations.fastTier;
  const postponed: Task[] = [];
  let tasks = fixed;
  for (const variant of variants) {
    const lane = laneOf(variant.path);
    const longer = including(tasks, variant);
    const secondsMax = Math.min(secondsInLane(fixed, lane) + VARIANT_SECONDS, laneSecondsMax);
    if (longer === tasks || secondsInLane(longer, lane) <= secondsMax) tasks = longer;
    else postponed.push(variant);
  }
  return { tasks, postponed };
}

/** The time of a whole `.ci/run` with these tasks, by the recorded durations. */
export function landingSeconds(tasks: readonly Task[]): number {
  const lanes = LANES.map((lane) => secondsInLane(tasks, lane));
  return INSTALL_SECONDS + durations.fastTier + Math.max(...lanes);
}

/** A file runs once, as the task that covers most of it. */
function including(tasks: readonly Task[], task: Task): readonly Task[] {
  const extent = ({ tier, titles }: Task): number => (tier === 'nightly' ? 2 : titles ? 0 : 1);
  const present = tasks.find(({ path }) => path === task.path);
  if (present !== undefined && extent(present) >= extent(task)) return tasks;
  return [...tasks.filter((other) => other !== present), task];
}
