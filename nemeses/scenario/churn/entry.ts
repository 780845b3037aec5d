// The entry of churn in the catalog. A sweep runs it as `churn-1`, `churn-2` and so on, each with other
// rounds.

import { createRandom } from '../../../src/base/random.ts';
import { stepFaults } from '../../../src/faults/vocabulary/scenario.ts';
import { ANY, FIXED, type Scenario } from '../entry.ts';
import { type ChurnScope, drawRounds } from './draw-rounds.ts';

export const CHURN = 'churn';
/** Enough to include each kind of fault that churn may inject. */
const SAMPLE_ROUNDS = 60;

/** Its steps are only a sample, which shows its faults. A sweep generates others for each run. */
export function churnWith(faults: ChurnScope['faults']): Scenario {
  const scope = { faults, mayOverlap: true, hasElections: true, checksProgress: true };
  return {
    name: CHURN,
    clause: 'random minorities fail and return in quick succession',
    steps: drawRounds(createRandom(0), SAMPLE_ROUNDS, scope).map((round) => ({ round })),
    leaders: [...ANY, ...FIXED],
  };
}

export const churn: Scenario = churnWith(stepFaults);

/** Counted from 1. */
export function churnName(number: number): string {
  return `${CHURN}-${number}`;
}

/** Zero for any other scenario. */
export function churnNumber(name: string): number {
  return isChurn(name) ? Number(name.slice(CHURN.length + 1)) : 0;
}

export function isChurn(name: string): boolean {
  return /^churn(-[1-9]\d*)?$/.test(name);
}
