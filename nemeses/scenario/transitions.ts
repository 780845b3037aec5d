// The transitions in which a sweep looks for races. They are short, because each runs many times.

import type { CastRole, ScenarioStep } from '../../src/faults/vocabulary/scenario.ts';
import { ANY, instant, isolateLeader, recovery, type Scenario, snapshot, writes } from './entry.ts';

/** The recovery and a promotion show what the nodes have in memory, and the restart what they have on disk. */
function reveal(role: CastRole, promoted?: CastRole): readonly ScenarioStep[] {
  const promotion = promoted ? [{ promote: promoted }, { heal: 'all' } as const] : [];
  return [...recovery, ...promotion, { inject: 'kill', on: role }, instant];
}

/** Enough writes for a snapshot, if the system takes one every 20 to 40. */
const load = [writes, writes, writes];

/**
 * The next snapshot replaces a damaged one, so the nodes crash while their periodic work is still delayed.
 * It has no survey, and delays the functions of the first transition, or of an operation.
 */
export const crashUnderLoad: Scenario = {
  name: 'race-before-crash',
  clause: 'all nodes crash under load',
  steps: [{ race: 'all' }, ...load, ...load, { inject: 'kill', on: 'all' }, instant, ...recovery],
  reusesSurveys: true,
  votersMin: 1,
  leaders: ANY,
};

export const transitions: readonly Scenario[] = [
  {
    name: 'race-under-load',
    clause: 'clients are working',
    steps: [{ race: 'all' }, ...load, ...reveal('all')],
    votersMin: 1,
    leaders: ANY,
  },
  {
    name: 'race-in-election',
    clause: 'the leader is isolated and returns',
    steps: [{ race: 'all' }, isolateLeader, { await: 'failover' }, ...reveal('all', 'leader')],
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
      ...reveal('follower', 'follower'),
    ],
  },
  {
    name: 'race-in-restart',
    clause: 'a follower restarts',
    steps: [
      { inject: 'kill', on: 'follower' },
      writes,
      { race: 'follower' },
      ...reveal('follower', 'follower'),
    ],
    leaders: ANY,
  },
  crashUnderLoad,
];
