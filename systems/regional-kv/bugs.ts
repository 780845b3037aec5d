// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { nodes: 6, rate: 200, concurrency: 20, timeLimitMs: 20_000 };

export const REGIONAL_KV_BUGS: readonly PlantedBug[] = [
  {
    name: 'unbounded',
    breaks: 'Reads have bounded staleness. Bug: a node returns its local value, however old.',
    workload: 'bounded-staleness',
    nemesis: ['partition', 'pause'],
    seedsMax: 20,
    maxStaleness: 300,
    settings: { ...settings, options: { reads: 'bounded', staleMs: 300 } },
  },
  {
    name: 'stale-read',
    breaks:
      'A read returns the latest value. Bug: the leader replies without confirming its leadership.',
    workload: 'register',
    nemesis: ['partition'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'small-quorum',
    breaks: 'Any two quorums intersect, whichever zone is lost. Bug: a quorum is one node short.',
    workload: 'register',
    nemesis: ['partition'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'no-dedup',
    breaks: 'A retried command takes effect once. Bug: its session is not checked.',
    workload: 'register',
    nemesis: ['partition', 'kill', 'pause'],
    seedsMax: 20,
    settings,
  },
];
