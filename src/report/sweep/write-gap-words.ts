// Describes a scenario's longest time without a successful write.

import { formatElapsed } from '../../base/duration.ts';
import type { WriteGap } from '../../sweep/types.ts';

/** A smaller share does not change what a reader concludes from the time. */
const UNTRIED_SHARE = 0.25;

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
  return untriedMs > UNTRIED_SHARE * ms ? `none was sent for ${formatElapsed(untriedMs)}` : null;
}

/** "2.1s without a successful write (none was sent for 1.8s)". */
export function writeGapText(gap: WriteGap): string {
  const caveat = writeGapCaveat(gap);
  return `${writeGapTime(gap)} ${writeGapSubject(gap)}${caveat === null ? '' : ` (${caveat})`}`;
}
