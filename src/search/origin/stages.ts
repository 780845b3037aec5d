// The moments of a failing run at which a fault can have made a difference.

import type { FailedRun } from './failed-run.ts';
import type { Moment } from './futures.ts';

/** A moment, and the fault that has just begun, if one has. */
export interface Stage {
  readonly moment: Moment;
  readonly fault: string | null;
}

/** The start, right before and right after each fault, and the failure. */
export function stagesOf({
  faults,
  failedAt,
}: Pick<FailedRun, 'faults' | 'failedAt'>): readonly [Stage, ...Stage[]] {
  const ids = faults.map(({ id }) => id);
  return [
    { moment: { at: 0, faults: [] }, fault: null },
    ...faults.flatMap(({ id, injectedAt }, place): Stage[] => [
      { moment: { at: injectedAt, faults: ids.slice(0, place) }, fault: null },
      { moment: { at: injectedAt + 1, faults: ids.slice(0, place + 1) }, fault: id },
    ]),
    { moment: { at: failedAt + 1, faults: ids }, fault: null },
  ];
}
