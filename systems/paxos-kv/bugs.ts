// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const experiment = {
  workload: 'register',
  nemesis: ['partition', 'kill', 'pause'],
  seedsMax: 20,
  settings: { nodes: 3, rate: 300, concurrency: 30, timeLimitMs: 30_000 },
};

export const PAXOS_KV_BUGS: readonly PlantedBug[] = [
  {
    ...experiment,
    name: 'ignored-votes',
    breaks:
      'Values that may have been chosen are proposed again. Bug: a new leader ignores reported votes.',
  },
  {
    ...experiment,
    name: 'broken-promise',
    breaks: 'An acceptor rejects ballots below its promise. Bug: it accepts any.',
    workload: 'append',
  },
  {
    ...experiment,
    name: 'unsynced-vote',
    breaks: 'An acceptor’s vote is durable. Bug: it replies before syncing.',
  },
  {
    ...experiment,
    name: 'stale-vote',
    breaks:
      'A replica treats its vote as chosen only if it is from the leader’s ballot. Bug: any ballot counts.',
    workload: 'append',
  },
  {
    ...experiment,
    name: 'skipped-gap',
    breaks: 'Values are applied in slot order. Bug: gaps are skipped.',
  },
  {
    ...experiment,
    name: 'endless-lease',
    breaks: 'A leader serves local reads only during its lease. Bug: it ignores the expiry.',
    nemesis: ['partition'],
    settings: { ...experiment.settings, keys: 1, options: { reads: 'lease', leaseMs: 1_000 } },
  },
];
