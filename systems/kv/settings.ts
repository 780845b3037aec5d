// What of the key–value store can be set, whatever replicates it.

import type { SystemOption } from '../../src/system/system.ts';

export const KV_OPTIONS: readonly SystemOption[] = [
  {
    name: 'sessionsMax',
    summary: 'maximum client sessions',
    default: 1_000,
    minimum: 1,
    drawn: { minimum: 10, maximum: 1_000 },
  },
];

/** Of a store that serves locks. */
export const LOCK_OPTIONS: readonly SystemOption[] = [
  {
    name: 'sessionMs',
    summary: 'session timeout of lock clients',
    default: 1_000,
    minimum: 1,
    drawn: { minimum: 500, maximum: 3_000 },
  },
];
