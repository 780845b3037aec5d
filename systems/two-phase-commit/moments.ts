// What faults can lie in wait for in two-phase-commit.

import type { Moment } from '../../src/system/system.ts';

export const TWO_PHASE_COMMIT_MOMENTS: readonly Moment[] = [
  { name: 'sync', summary: 'a node begins to sync its disk', event: 'syncs' },
  { name: 'prepare', summary: 'a coordinator asks for votes', event: 'sends tx_prepare' },
  { name: 'vote', summary: 'a participant votes', event: 'sends tx_vote' },
  { name: 'decision', summary: 'a coordinator tells its decision', event: 'sends tx_decide' },
  { name: 'acknowledgement', summary: 'a participant has heard of it', event: 'sends tx_ack' },
  { name: 'question', summary: 'a node in doubt asks what was decided', event: 'sends tx_ask' },
  { name: 'answer', summary: 'a client is told of a commit', event: 'sends transact_ok' },
];
