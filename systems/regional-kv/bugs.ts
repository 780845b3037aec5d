// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { nodes: 6, rate: 200, concurrency: 20, timeLimitMs: 20_000 };

export const REGIONAL_KV_BUGS: readonly PlantedBug[] = [
  {
    name: 'unbounded',
    breaks: 'A read is never older than it may be: a node answers with what it has, however old.',
    workload: 'bounded-staleness',
    nemesis: ['partition', 'pause'],
    seedsMax: 20,
    maxStaleness: 300,
    settings: { ...settings, options: { reads: 'bounded', staleMs: 300 } },
  },
  {
    name: 'stale-read',
    breaks:
      'A read returns the latest value: the leader answers without confirming that it still leads.',
    workload: 'register',
    nemesis: ['partition'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'small-quorum',
    breaks:
      'Any two quorums share a node, whatever zone is lost: one node less is taken for enough.',
    workload: 'register',
    nemesis: ['partition'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'no-dedup',
    breaks: 'A retried command takes effect once: its session is not consulted.',
    workload: 'register',
    nemesis: ['partition', 'kill', 'pause'],
    seedsMax: 20,
    settings,
  },
];
