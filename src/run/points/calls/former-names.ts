// Supports the plans of versions that named some tables wrongly, as in `INSERT INTO {id}`.

import type { CallName } from '../../../faults/vocabulary/point.ts';
import type { HeldCall } from '../../../runtime/abilities/points.ts';
import type { Background } from './background.ts';

/** Gives a call its former name if the plan's points or jobs know it only by that name. */
export function asPlanned(
  call: HeldCall,
  planned: readonly CallName[],
  jobs: Pick<Background, 'isKnown'>,
): HeldCall {
  const { from, to, shape, formerName } = call;
  if (formerName === undefined || planned.length === 0) return call;
  const isKnown = (name: string): boolean =>
    jobs.isKnown({ from, to, name, shape }) ||
    planned.some(
      (each) =>
        each.from === from &&
        each.to === to &&
        [name, `${name} (*)`].includes(each.name) &&
        (each.shape ?? shape) === shape,
    );
  return isKnown(formerName) && !isKnown(call.name) ? { ...call, name: formerName } : call;
}
