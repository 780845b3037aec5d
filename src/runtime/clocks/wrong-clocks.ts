// When a clock counts as wrong, for faults and for all runtimes.

import type { ClockState } from '../abilities/clocks.ts';
import type { Ability, ExtraAbility } from '../types.ts';

/** Whether a fault that needs this of the runtime makes clocks wrong. */
export function disturbsClocks(need: Ability | ExtraAbility): boolean {
  return need === 'skew-clock-offset' || need === 'skew-clock-rate';
}

export function isRight({ offsetMs, ratePpm }: ClockState): boolean {
  return offsetMs === 0 && ratePpm === 1_000_000;
}
