// Describes a scenario's longest time without a successful write.

import { formatElapsed } from '../../base/duration.ts';
import type { WriteGap } from '../../sweep/types.ts';

/** A smaller share changes no conclusion, and a shorter pause is usual between two writes. */
const UNTRIED = { share: 0.25, ms: 250 };

/** "12.3s", or "at least 12.3s". */
export function writeGapTime({ ms, isOpen }: WriteGap): string {
  return `${isOpen ? 'at least ' : ''}${formatElapsed(ms)}`;
}

/** The words that follow the time. */
export function writeGapSubject({ shards }: WriteGap): string {
  const scope = shards === undefined ? '' : { key: ' to one key', any: ' on any shard' }[shards];
  return `without a successful write${scope}`;
}

/** Null unless the load, and not the cluster, may account for much of the time. */
export function writeGapCaveat({ ms, untriedMs }: WriteGap): string | null {
  return untriedMs > Math.max(UNTRIED.ms, UNTRIED.share * ms)
    ? `none was sent for ${formatElapsed(untriedMs)}`
    : null;
}

/** "2.1s without a successful write (none was sent for 1.8s)". */
export function writeGapText(gap: WriteGap): string {
  const caveat = writeGapCaveat(gap);
  return `${writeGapTime(gap)} ${writeGapSubject(gap)}${caveat === null ? '' : ` (${caveat})`}`;
}
