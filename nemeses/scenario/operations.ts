// The scenarios for what happens to every deployment, even without a failure.

import {
  ANY,
  FIXED,
  failover,
  instant,
  lag,
  possibleFailover,
  reads,
  recovery,
  type Scenario,
  WITH_LEADER,
  WITHOUT_LEADER,
  writes,
} from './entry.ts';

export const REJOIN = 'member-returns-empty';

export const operations: readonly Scenario[] = [
  {
    name: 'leader-stops',
    clause: 'the leader is stopped gracefully',
    steps: [{ inject: 'stop', on: 'leader' }, ...failover],
    leaders: WITH_LEADER,
  },
  {
    name: 'all-stop',
    clause: 'all nodes are stopped gracefully, and started again',
    steps: [writes, { inject: 'stop', on: 'all' }, instant],
    votersMin: 1,
    leaders: [...ANY, ...FIXED],
    mayNeedOperator: true,
  },
  {
    name: 'rolling-restart',
    clause: 'the nodes restart one after another',
    steps: [{ inject: 'stop', on: 'all', inTurn: true }],
    leaders: [...ANY, ...FIXED],
  },
  {
    name: 'leader-bounces',
    clause: 'the leader is killed, and restarts at once',
    steps: [writes, { inject: 'kill', on: 'leader' }],
    leaders: [...WITH_LEADER, ...FIXED],
  },
  {
    // The second minority leaves after the recovery, so that each read needs a node that caught up.
    name: 'minority-catches-up',
    clause: 'a minority misses many writes, catches up, and then completes a quorum',
    steps: [
      { inject: 'kill', on: 'minority' },
      ...[writes, writes, writes, writes],
      ...recovery,
      { inject: 'isolate', on: 'leader-side' },
      reads,
    ],
    votersMin: 3,
    leaders: WITHOUT_LEADER,
  },
  {
    name: 'follower-clock-jumps',
    clause: 'the clock of a follower jumps ahead, and then back',
    steps: [{ inject: 'clock-ahead', on: 'follower' }, { await: 'time' }, { heal: 'all' }, writes],
    leaders: [...WITH_LEADER, ...FIXED],
  },
  {
    // A sweep replaces the name with that of the config's nemesis.
    name: 'transfer-during-lag',
    clause:
      'the leadership is transferred while a minority lags, and the new leader is isolated as it returns',
    steps: [
      ...lag,
      { transfer: 'transfer' },
      { inject: 'isolate', on: 'successor' },
      { heal: 'minority' },
      ...possibleFailover,
    ],
    votersMin: 3,
    leaders: WITH_LEADER,
  },
  {
    // A new leader would reset its replication progress, so the first one must need the node first.
    name: REJOIN,
    clause: 'a follower is removed, and joins again under its old name with an empty disk',
    steps: [
      writes,
      { inject: 'rejoin-node', on: 'follower' },
      ...recovery,
      { inject: 'isolate', on: 'outside-quorum' },
      writes,
      // The same leader may serve. Unlike `writes`, this step enforces a guarantee of progress.
      { await: 'failover' },
      ...recovery,
      { promote: 'follower' },
    ],
    leaders: [...ANY, ...FIXED],
  },
  {
    name: 'rolling-upgrade',
    clause: 'the nodes are upgraded one after another',
    steps: [writes, { inject: 'upgrade', on: 'all' }, ...recovery, writes],
    votersMin: 1,
    leaders: [...ANY, ...FIXED],
  },
];
