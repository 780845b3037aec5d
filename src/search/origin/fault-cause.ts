// The fault without which a run does not fail.

import type { Cause } from '../../run/origin.ts';
import type { Futures, Moment } from './futures.ts';
import type { Stage } from './stages.ts';

/** Earlier faults have mostly been survived. */
const FAULTS_MAX = 8;

/**
 * `stages` end with the moment from which on most futures fail. The last fault that many more
 * futures fail right after than right before; else the last one that has to be left out of the run
 * as it was up to that moment for fewer to fail. Null where there is none.
 */
export async function decisiveFault(
  stages: readonly Stage[],
  futures: Futures,
): Promise<Cause | null> {
  const begun = stages.flatMap(({ moment, fault }, place) => {
    const before = stages[place - 1]?.moment;
    return fault === null || before === undefined ? [] : [{ fault, before, after: moment }];
  });
  const last = begun.slice(-FAULTS_MAX).toReversed();
  for (const { fault, before, after } of last) {
    if (futures.areSpent) break;
    const difference = await futures.compare(before, after);
    if (difference !== null) return causeOf(fault, before, difference);
  }
  const turn = stages.at(-1)?.moment as Moment;
  for (const { fault } of last) {
    // Many faults that did no harm at once use up the futures before this is asked at all.
    if (futures.isReserveSpent) return null;
    const without = { ...turn, faults: turn.faults.filter((id) => id !== fault) };
    const difference = await futures.compare(without, turn);
    if (difference !== null) return causeOf(fault, turn, difference);
  }
  return null;
}

function causeOf(id: string, { at }: Moment, difference: Pick<Cause, 'without' | 'with'>): Cause {
  return { time: at, what: { kind: 'fault', id }, ...difference };
}
