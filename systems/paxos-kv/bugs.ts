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
      'What may have been chosen is proposed again: a new leader puts its own values there, whatever acceptors report.',
  },
  {
    ...experiment,
    name: 'broken-promise',
    breaks: 'An acceptor that has promised a ballot follows none below it: it follows any.',
    workload: 'append',
  },
  {
    ...experiment,
    name: 'unsynced-vote',
    breaks: 'An acceptor that has voted remembers it: it says so before its disk does.',
  },
  {
    ...experiment,
    name: 'stale-vote',
    breaks:
      'A replica takes its own vote for what was chosen only where that is in the ballot of the leader: it takes any.',
    workload: 'append',
  },
  {
    ...experiment,
    name: 'skipped-gap',
    breaks:
      'Values are applied in the order of their slots: those behind a gap do not wait for it.',
  },
  {
    ...experiment,
    name: 'endless-lease',
    breaks:
      'A leader answers alone only while its lease lasts: it does as long as it believes to lead.',
    nemesis: ['partition'],
    settings: { ...experiment.settings, keys: 1, options: { reads: 'lease', leaseMs: 1_000 } },
  },
];
