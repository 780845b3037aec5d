// The planted bugs: what each breaks and what finds it.

import type { PlantedBug } from '../../src/system/system.ts';

const settings = { nodes: 6, rate: 100, concurrency: 10, timeLimitMs: 20_000 } as const;

export const REDLOCK_BUGS: readonly PlantedBug[] = [
  {
    name: 'half-is-enough',
    breaks: 'Any two quorums of stores intersect. Bug: half of the stores count as a quorum.',
    workload: 'lock',
    nemesis: ['partition'],
    seedsMax: 20,
    settings: { ...settings, nodes: 5 },
  },
  {
    name: 'free-anything',
    breaks: 'Only the holder releases a lock. Bug: stores delete it without comparing its value.',
    workload: 'lock',
    nemesis: ['pause'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'lease-from-answer',
    breaks:
      'A lease ends before the first store expires it. Bug: it is timed from the replies, not the request.',
    workload: 'lease',
    nemesis: ['pause', 'partition'],
    seedsMax: 20,
    settings: { ...settings, keys: 2, concurrency: 20 },
  },
  {
    name: 'no-persistence',
    breaks: 'A store keeps a lock until it expires. Bug: a crash loses all locks.',
    workload: 'lease',
    nemesis: ['kill'],
    seedsMax: 20,
    settings: { ...settings, nodes: 4, options: { leaseMs: 4_000 } },
  },
  {
    name: 'value-as-token',
    breaks: 'Fencing tokens increase. Bug: the lock’s random value is used as the token.',
    workload: 'fenced-register',
    nemesis: ['partition'],
    seedsMax: 20,
    settings,
  },
  {
    name: 'no-fencing',
    breaks:
      'The protected store rejects stale tokens. Bug: it accepts any token, even from a holder that was paused past its lease.',
    workload: 'fenced-register',
    nemesis: ['pause'],
    seedsMax: 20,
    settings,
  },
];
