// The transitions in which a sweep looks for races. They are short, because each runs many times.

import type { CastRole, ScenarioStep } from '../../src/faults/vocabulary/scenario.ts';
import { ANY, instant, isolateLeader, recovery, type Scenario, snapshot, writes } from './entry.ts';

/** The recovery shows what the nodes have in memory, and the restart what they have on disk. */
function reveal(role: CastRole): readonly ScenarioStep[] {
  const promotion = role === 'follower' ? [{ promote: role }, { heal: 'all' } as const] : [];
  return [...recovery, ...promotion, { inject: 'kill', on: role }, instant];
}

export const transitions: readonly Scenario[] = [
  {
    name: 'race-under-load',
    clause: 'clients are working',
    // Enough writes for a snapshot, if the system takes one every 20 to 40.
    steps: [{ race: 'all' }, writes, writes, writes, ...reveal('all')],
    nodesMin: 1,
    leaders: ANY,
  },
  {
    name: 'race-in-election',
    clause: 'the leader is isolated and returns',
    steps: [{ race: 'all' }, isolateLeader, { await: 'failover' }, ...reveal('all')],
    leaders: ANY,
  },
  {
    // A leaderless cluster has no log to truncate. Its nodes catch up in the other transitions.
    name: 'race-in-catch-up',
    clause: 'a follower catches up',
    steps: [
      { inject: 'isolate', on: 'follower' },
      snapshot,
      { race: 'follower' },
      ...reveal('follower'),
    ],
  },
  {
    name: 'race-in-restart',
    clause: 'a follower restarts',
    steps: [
      { inject: 'kill', on: 'follower' },
      writes,
      { race: 'follower' },
      ...reveal('follower'),
    ],
    leaders: ANY,
  },
];
