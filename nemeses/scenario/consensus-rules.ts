// One scenario for each rule that every consensus protocol must keep. A stalled disk or a delayed
// link widens a window that is otherwise as short as one sync or one message.

import type { ScenarioStep } from '../../src/faults/vocabulary/scenario.ts';
import {
  ANY,
  failover,
  instant,
  isolateLeader,
  lag,
  reads,
  type Scenario,
  stalledSyncs,
  WITH_LEADER,
} from './entry.ts';

/** An election needs a few syncs in a row. While they do not fit into its timeout, the run halves this. */
const BRIEF_STALL_FAILOVERS = 0.15;
const withLeader = { votersMin: 3, leaders: WITH_LEADER } as const;

/** The part of the majority that was stalled returns first. */
function losesStalledSyncs(stalled: 'leader' | 'others'): readonly ScenarioStep[] {
  return [...stalledSyncs(stalled), { heal: 'minority' }, { heal: stalled }, ...failover];
}

/**
 * Afterwards, the successor has won a term, but its electors have stored none of its entries. They are
 * stale, so that they cannot win themselves: stalled candidates would keep splitting the vote.
 */
const unreplicatedTerm: readonly ScenarioStep[] = [
  ...lag,
  { inject: 'stall-disk', on: 'minority', failovers: BRIEF_STALL_FAILOVERS },
  { inject: 'isolate', on: 'leader-side' },
  { heal: 'minority', only: 'isolate' },
  { await: 'leader' },
  { inject: 'isolate', on: 'successor' },
  { inject: 'power', on: 'electors' },
];

export const consensusRules: readonly Scenario[] = [
  {
    name: 'voters-lose-power',
    clause: 'a newly elected leader is isolated just as the other followers lose power',
    rule: 'one vote in a term, also across a restart',
    steps: [
      ...unreplicatedTerm,
      { heal: 'all', only: 'stall-disk' },
      { heal: 'leader-side' },
      { heal: 'electors' },
      ...failover,
    ],
    ...withLeader,
  },
  {
    // The leader still reaches the stalled followers, so it piles up entries that they then lose.
    name: 'long-tail-returns',
    clause:
      'a leader is killed while its followers wait for their disks, and returns just as its successor is killed',
    rule: 'the newer log wins, not the longer',
    steps: [
      { inject: 'kill', on: 'minority' },
      { await: 'time', failovers: 0.1, impatient: true },
      { inject: 'stall-disk', on: 'others', failovers: 4 },
      { await: 'time', failovers: 1, impatient: true },
      { await: 'time', failovers: 1.5 },
      { inject: 'kill', on: 'leader' },
      { inject: 'power', on: 'others' },
      instant,
      { heal: 'minority' },
      { heal: 'others' },
      // Under load, the newer log would soon be the longer one too.
      { await: 'failover', idle: true },
      { inject: 'kill', on: 'successor' },
      { heal: 'leader' },
      ...failover,
    ],
    ...withLeader,
  },
  {
    name: 'follower-sync-stalls',
    clause: 'a majority loses power while its followers wait for their disks',
    withoutRoles: 'a majority loses power while a part of it waits for its disks',
    rule: 'no reply before the sync',
    steps: losesStalledSyncs('others'),
    votersMin: 3,
    leaders: ANY,
  },
  {
    name: 'leader-sync-stalls',
    clause: 'a majority loses power while the leader waits for its disk',
    rule: 'no reply before the sync',
    steps: losesStalledSyncs('leader'),
    replaces: ['leader-regains-power-first'],
    ...withLeader,
  },
  {
    // Figure 8 of the Raft paper.
    name: 'old-entries-return',
    clause: 'two elections in a row are each followed by a partition and a power loss',
    rule: "no commit of an old term's entry by count",
    steps: [
      ...unreplicatedTerm,
      { heal: 'leader-side' },
      { heal: 'electors' },
      { await: 'leader' },
      instant,
      isolateLeader,
      { inject: 'power', on: 'electors' },
      { heal: 'all', only: 'stall-disk' },
      { heal: 'successor', only: 'isolate' },
      { heal: 'electors' },
      ...failover,
    ],
    ...withLeader,
  },
  {
    // A leader that waits for its disk may not get to step down.
    name: 'leader-disk-stalls',
    clause: 'the leader is isolated while it waits for its disk',
    rule: 'no read without a quorum',
    steps: [
      { inject: 'stall-disk', on: 'leader' },
      instant,
      isolateLeader,
      ...failover,
      { await: 'time', failovers: 1.5 },
    ],
    ...withLeader,
  },
  {
    name: 'late-messages',
    clause: 'the messages of a leader arrive after its successor was elected',
    rule: 'no message of an older term is obeyed',
    steps: [{ inject: 'delay', on: 'leader', failovers: 2 }, ...failover, { await: 'time' }, reads],
    ...withLeader,
  },
  {
    // It returns before a snapshot could replace its log.
    name: 'tail-conflicts',
    clause: 'an isolated leader returns just after its replacement',
    rule: 'a conflicting tail is repaired',
    steps: [
      isolateLeader,
      { await: 'failover' },
      { heal: 'all' },
      { await: 'repair' },
      { promote: 'leader' },
    ],
    replaces: ['back-to-first-leader'],
    ...withLeader,
  },
];
