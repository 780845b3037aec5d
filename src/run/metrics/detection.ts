// How well alerts tell of faults that are known to have been there.

import type { FaultRecord } from '../../faults/fault-record.ts';
import type { Firing } from './alerts.ts';

/** What one alert made of the faults of one kind. */
export interface Detection {
  readonly faults: number;
  /** How long it took, milliseconds, ascending; one for each fault that it told of. */
  readonly afterMs: readonly number[];
}

/**
 * A fault that begins while the alert is on says nothing of it, and is left out. `withinMs` is how
 * soon it must tell.
 */
export function detectionOf(
  faults: readonly FaultRecord[],
  firings: readonly Firing[],
  withinMs: number,
): Detection {
  const judged = faults.filter(
    ({ injectedAt }) =>
      !firings.some(({ from, until }) => from <= injectedAt && until >= injectedAt),
  );
  const afterMs = judged.flatMap(({ injectedAt }) => {
    const first = firings.find(({ from }) => from > injectedAt);
    const ms = first === undefined ? Number.POSITIVE_INFINITY : (first.from - injectedAt) / 1e6;
    return ms <= withinMs ? [Math.round(ms)] : [];
  });
  return { faults: judged.length, afterMs: afterMs.sort((one, other) => one - other) };
}
