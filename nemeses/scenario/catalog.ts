// The scenarios of a sweep, the simplest first. Each ends by healing all faults, and waiting
// for the recovery.

import type {
  CastRole,
  ScenarioStep,
  StepFault,
  TriggerFault,
} from '../../src/faults/vocabulary/scenario.ts';
import { churn } from './churn/entry.ts';
import { consensusRules } from './consensus-rules.ts';
import {
  ANY,
  ANY_LEADER,
  FIXED,
  failover,
  instant,
  isolateLeader,
  type LeaderKind,
  lag,
  possibleFailover,
  reads,
  recovery,
  type Scenario,
  snapshot,
  WITHOUT_LEADER,
  writes,
} from './entry.ts';
import { clockJumps, fixedPrimary } from './fixed-primary.ts';
import { operations } from './operations.ts';
import { podScenarios } from './pods.ts';
import { findScenario } from './targets.ts';
import { transitions } from './transitions.ts';

export type { LeaderKind, Scenario };

/** The next minority leaves before the stale one returns, so that it cannot repair the stale one. */
function swap(inject: StepFault, stale: CastRole, next: CastRole): readonly ScenarioStep[] {
  return [{ inject, on: next }, { heal: stale }, reads, writes];
}

/** A write can hide a stale value before any client reads it, so the quorum changes twice. */
function quorumChanges(inject: StepFault): readonly ScenarioStep[] {
  return [
    { inject, on: 'minority' },
    writes,
    ...swap(inject, 'minority', 'leader-side'),
    ...swap(inject, 'leader-side', 'minority'),
  ];
}

export const scenarios: readonly Scenario[] = [
  {
    name: 'leader-isolated',
    clause: 'the leader is isolated',
    steps: [isolateLeader, ...failover],
    isRehearsal: true,
    leaders: ANY_LEADER,
  },
  {
    name: 'leader-killed',
    clause: 'the leader is killed',
    steps: [{ inject: 'kill', on: 'leader' }, ...failover],
    isRehearsal: true,
    leaders: ANY_LEADER,
  },
  {
    name: 'leader-paused',
    clause: 'the leader is paused for as long as a failover takes',
    withoutRoles: 'one node is paused for longer than a failover',
    steps: [{ inject: 'pause', on: 'leader' }, ...failover],
    isRehearsal: true,
    leaders: ANY_LEADER,
  },
  {
    name: 'exact-quorum',
    clause: 'exactly a quorum of the nodes is connected',
    steps: [...lag, reads],
    leaders: WITHOUT_LEADER,
  },
  {
    name: 'minority-paused',
    clause: 'a minority of the nodes is paused',
    steps: [{ inject: 'pause', on: 'minority' }, writes, reads],
    leaders: ['none'],
  },
  {
    name: 'below-quorum',
    clause: 'one node fewer than a quorum is connected',
    steps: [
      { inject: 'isolate', on: 'minority' },
      isolateLeader,
      { await: 'time', failovers: 1.5 },
    ],
    losesQuorum: true,
    votersMin: 3,
    leaders: WITHOUT_LEADER,
  },
  {
    name: 'all-restart',
    clause: 'all nodes restart at once',
    steps: [writes, { inject: 'kill', on: 'all' }, instant],
    losesQuorum: true,
    leaders: [...WITHOUT_LEADER, ...FIXED],
  },
  {
    // A later write can sync an earlier one by accident. `majority-loses-power` has the full load.
    name: 'all-lose-power',
    clause: 'all nodes lose power at once',
    steps: [{ await: 'writes', idle: true }, { inject: 'power', on: 'all' }, instant],
    leaders: [...WITHOUT_LEADER, ...FIXED],
  },
  {
    name: 'leader-wakes-alone',
    clause: 'a paused leader resumes, and cannot reach its successor',
    withoutRoles: 'a paused node resumes, and cannot reach the others',
    steps: [
      { inject: 'pause', on: 'leader' },
      isolateLeader,
      ...failover,
      { heal: 'leader', only: 'pause' },
      { await: 'time', failovers: 0.5, brief: true },
    ],
    replaces: ['leader-paused'],
  },
  {
    name: 'leader-cannot-send',
    clause: 'the leader receives packets, but cannot send any',
    steps: [{ inject: 'cut-outbound', on: 'leader' }, ...possibleFailover],
  },
  {
    name: 'leader-cannot-receive',
    clause: 'the leader sends packets, but cannot receive any',
    steps: [{ inject: 'cut-inbound', on: 'leader' }, ...possibleFailover],
  },
  {
    name: 'leader-in-minority',
    clause: 'the leader reaches only a minority',
    steps: [{ inject: 'isolate', on: 'leader-side' }, ...failover],
    votersMin: 5,
  },
  {
    name: 'bridge',
    clause: 'only a bridge node connects the leader with a minority',
    steps: [
      { inject: 'isolate', on: 'minority', from: 'leader-side' },
      { await: 'time', failovers: 2.5 },
    ],
    votersMin: 3,
    leaders: ANY,
  },
  {
    name: 'quorum-changes',
    clause: 'one quorum acknowledges writes, and another one serves the next reads',
    steps: quorumChanges('isolate'),
    votersMin: 3,
    leaders: WITHOUT_LEADER,
  },
  {
    name: 'quorum-restarts',
    clause: 'a minority misses writes, and restarts just as another one is killed',
    steps: quorumChanges('kill'),
    votersMin: 3,
    leaders: WITHOUT_LEADER,
  },
  {
    name: 'two-failovers',
    clause: 'an isolated leader returns just as its successor is isolated',
    withoutRoles: 'an isolated node returns just as a second one is isolated',
    steps: [
      { inject: 'isolate', on: 'leader-side' },
      { await: 'failover' },
      { inject: 'isolate', on: 'successor' },
      { heal: 'leader-side' },
      ...failover,
    ],
    votersMin: 3,
  },
  {
    name: 'back-to-first-leader',
    clause: 'an isolated leader is replaced and returns',
    withoutRoles: 'an isolated node misses writes and returns',
    steps: [isolateLeader, ...failover, ...recovery, { promote: 'leader' }],
    votersMin: 3,
    suitsPair: true,
  },
  {
    // It restarts with an uncommitted tail, and returns before a snapshot could replace its state.
    name: 'isolated-leader-restarts',
    clause: 'an isolated leader is replaced, and restarts before it returns',
    withoutRoles: 'an isolated node misses writes, and restarts before it returns',
    steps: [
      isolateLeader,
      { await: 'failover' },
      { inject: 'kill', on: 'leader' },
      instant,
      ...recovery,
      { promote: 'leader' },
    ],
    votersMin: 3,
    suitsPair: true,
  },
  {
    name: 'stale-node-returns',
    clause: 'a stale follower returns just as the leader dies',
    withoutRoles: 'a stale node returns just as another one dies',
    steps: [
      ...lag,
      { await: 'time' },
      { inject: 'kill', on: 'leader' },
      { heal: 'minority' },
      ...failover,
    ],
  },
  {
    name: 'follower-behind',
    clause: 'a follower falls far behind and returns',
    steps: [{ inject: 'isolate', on: 'follower' }, snapshot, ...recovery, { promote: 'follower' }],
    leaders: ANY_LEADER,
  },
  {
    name: 'former-leader-behind',
    clause: 'an isolated leader falls far behind, catches up and restarts',
    steps: [
      isolateLeader,
      { await: 'failover' },
      snapshot,
      ...recovery,
      { inject: 'kill', on: 'leader' },
      instant,
      ...recovery,
      { promote: 'leader' },
    ],
    votersMin: 3,
    suitsPair: true,
  },
  {
    name: 'full-restart',
    clause: 'all nodes restart, and the leader is late',
    steps: [
      { inject: 'kill', on: 'leader' },
      { inject: 'kill', on: 'minority' },
      { inject: 'kill', on: 'others' },
      instant,
      { heal: 'minority' },
      { heal: 'others' },
      ...failover,
    ],
    votersMin: 1,
  },
  {
    name: 'late-node-returns',
    clause:
      'all nodes restart after a failover, and a late one returns just as the new leader is isolated',
    withoutRoles:
      'all nodes restart after one missed writes, and a late one returns just as another is isolated',
    steps: [
      { inject: 'kill', on: 'leader' },
      ...failover,
      { inject: 'kill', on: 'successor' },
      { inject: 'kill', on: 'minority' },
      { inject: 'kill', on: 'others' },
      instant,
      { heal: 'leader' },
      { heal: 'minority' },
      { heal: 'others' },
      ...failover,
      { inject: 'isolate', on: 'successor' },
      { heal: 'successor', only: 'kill' },
      ...failover,
    ],
    replaces: ['full-restart', 'restart-after-failover', 'two-failovers'],
    votersMin: 3,
  },
  {
    name: 'restart-after-failover',
    clause: 'the followers of a new leader restart just as the previous leader returns',
    withoutRoles: 'an isolated node returns just as the others restart, and one of them is late',
    steps: [
      isolateLeader,
      ...failover,
      { inject: 'kill', on: 'successor' },
      { inject: 'kill', on: 'minority' },
      { inject: 'kill', on: 'others' },
      instant,
      { heal: 'leader' },
      { heal: 'minority' },
      { heal: 'others' },
      ...failover,
    ],
    votersMin: 3,
  },
  {
    name: 'majority-loses-power',
    clause: 'a majority loses power, and the leader returns last',
    withoutRoles: 'a majority loses power, and one of its nodes returns late',
    steps: [
      ...lag,
      { inject: 'power', on: 'leader' },
      { inject: 'power', on: 'others' },
      instant,
      { heal: 'minority' },
      { heal: 'others' },
      ...failover,
    ],
    votersMin: 1,
    leaders: ANY,
  },
  {
    name: 'leader-regains-power-first',
    clause: 'a majority loses power, and the leader returns first',
    steps: [
      ...lag,
      { inject: 'power', on: 'leader' },
      { inject: 'power', on: 'others' },
      instant,
      { heal: 'minority' },
      { heal: 'leader' },
      ...failover,
    ],
    votersMin: 3,
  },
  {
    name: 'leader-clock-jumps',
    clause: 'the clock of the leader jumps ahead, and then back as it is isolated',
    steps: [
      { inject: 'clock-ahead', on: 'leader' },
      { await: 'time' },
      isolateLeader,
      { heal: 'leader', only: 'clock-ahead' },
      { inject: 'clock-back', on: 'leader' },
      { await: 'failover', failovers: 4 },
      writes,
    ],
  },
  {
    name: 'node-clock-jumps',
    clause: 'the clock of one node jumps ahead, and then back',
    steps: clockJumps('follower'),
    leaders: ['none'],
  },
  {
    name: 'disk-wiped',
    clause: 'a follower returns with an empty disk',
    steps: [{ inject: 'wipe', on: 'follower' }, writes, ...recovery, { promote: 'follower' }],
    leaders: [...ANY, ...FIXED],
  },
  {
    name: 'node-joins-in-failover',
    clause: 'a node is added while the leader is isolated',
    withoutRoles: 'a node is added while another one is isolated',
    steps: [{ inject: 'add-node', on: 'all' }, isolateLeader, ...possibleFailover],
    leaders: ANY,
  },
  {
    name: 'node-leaves-in-failover',
    clause: 'a follower is removed while the leader is isolated',
    withoutRoles: 'a node is removed while another one is isolated',
    steps: [{ inject: 'remove-node', on: 'follower' }, isolateLeader, ...possibleFailover],
    votersMin: 3,
    leaders: ANY,
  },
  ...operations,
  ...consensusRules,
  ...fixedPrimary,
  ...podScenarios,
  churn,
];

/** The scenarios that need a gateway, or a group besides the main one. */
export const besideMain: readonly Scenario[] = [
  {
    name: 'leader-unreachable',
    clause: 'the leader is isolated, also from the gateways',
    steps: [isolateLeader, { inject: 'isolate', on: 'leader', from: 'gateways' }, ...failover],
    leaders: ANY_LEADER,
  },
  {
    name: 'gateway-restarts',
    clause: 'a gateway restarts',
    steps: [writes, { inject: 'kill', on: 'gateways' }, instant],
    restarts: 'gateway',
  },
  {
    // It stays down until the leases that it has granted have expired.
    name: 'node-restarts',
    clause: 'the only voter restarts',
    steps: [
      { inject: 'kill', on: 'all' },
      { await: 'time', failovers: 1.5 },
    ],
    restarts: 'group',
  },
];

/** The scenarios that consist of one fault on one node. */
export const LONE_FAULTS: Readonly<Record<TriggerFault, Record<'follower' | 'leader', string>>> = {
  power: { follower: 'follower-loses-power', leader: 'leader-loses-power' },
  kill: { follower: 'follower-killed', leader: 'leader-killed' },
  isolate: { follower: 'follower-isolated', leader: 'leader-isolated' },
  pause: { follower: 'follower-paused', leader: 'leader-paused' },
};

function onFollower(inject: TriggerFault, clause: string): Scenario {
  return {
    name: LONE_FAULTS[inject].follower,
    clause,
    steps: [{ inject, on: 'follower' }, writes],
  };
}

/** A sweep runs these only to find the simplest trigger of a violation. */
const probes: readonly Scenario[] = [
  onFollower('power', 'a follower loses power'),
  onFollower('kill', 'a follower is killed'),
  onFollower('isolate', 'a follower is isolated'),
  onFollower('pause', 'a follower is paused'),
  {
    name: LONE_FAULTS.power.leader,
    clause: 'the leader loses power',
    steps: [{ inject: 'power', on: 'leader' }, ...failover],
  },
];

export function suits({ leaders = ['known', 'hidden'] }: Scenario, kind: LeaderKind): boolean {
  return leaders.includes(kind);
}

export function scenarioNamed(name: string): Scenario | undefined {
  return findScenario([...scenarios, ...besideMain, ...probes, ...transitions], name);
}

/**
 * The steps after a fault at an event. A crashed follower returns at once, while its peers still rely
 * on what it told them. Any other target stays away until the cluster has gone on without it.
 */
export function stepsAfterEvent(returnsAtOnce: boolean): readonly ScenarioStep[] {
  return [...(returnsAtOnce ? [instant] : possibleFailover), ...recovery, { promote: 'there' }];
}
