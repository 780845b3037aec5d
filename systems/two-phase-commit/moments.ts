// What faults can lie in wait for in two-phase-commit.

import type { Moment } from '../../src/system/system.ts';

export const TWO_PHASE_COMMIT_MOMENTS: readonly Moment[] = [
  { name: 'sync', summary: 'a disk sync starts', event: 'syncs' },
  { name: 'prepare', summary: 'a coordinator requests votes', event: 'sends tx_prepare' },
  { name: 'vote', summary: 'a participant votes', event: 'sends tx_vote' },
  { name: 'decision', summary: 'a coordinator sends its decision', event: 'sends tx_decide' },
  { name: 'acknowledgement', summary: 'a participant acknowledges it', event: 'sends tx_ack' },
  { name: 'question', summary: 'an in-doubt node requests the decision', event: 'sends tx_ask' },
  { name: 'answer', summary: 'a commit is acknowledged', event: 'sends transact_ok' },
];
