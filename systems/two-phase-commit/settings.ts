// What of two-phase-commit can be set.

import type { SystemOption } from '../../src/system/system.ts';

export const TWO_PHASE_COMMIT_OPTIONS: readonly SystemOption[] = [
  {
    name: 'compactCharacters',
    summary: 'minimum journal size for compaction, which runs when the journal has tripled',
    default: 65_536,
    minimum: 1,
    drawn: { minimum: 500, maximum: 65_536 },
  },
  {
    name: 'clientsMax',
    summary: 'clients whose latest transaction a coordinator remembers',
    default: 2_000,
    minimum: 1,
    drawn: { minimum: 1, maximum: 2_000 },
  },
];
