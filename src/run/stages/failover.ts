// Waits for a leader, and plans the rehearsal that suits the cluster's topology.

import type { FaultController } from '../../faults/controller.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import {
  failoverMsOf,
  lastOpening,
  OPENING_ID,
  type Opening,
  openingFor,
  RUN_MS_MIN,
} from '../../faults/plan/opening.ts';
import { slowestTurnMs } from '../../faults/plan/quorum-turns.ts';
import {
  forcesFailover,
  marginMsOf,
  type RehearsalSettings,
  rehearsalFor,
} from '../../faults/plan/rehearsal.ts';
import type { Statuses } from '../../faults/survey.ts';
import type { NodeId } from '../../node/types.ts';
import { votersOf } from '../../system/cluster-map.ts';
import { declaresLeader, type Expectation, expectationOf } from '../../system/failover.ts';
import { canFailOver, VOTERS_MIN } from '../../system/quorum.ts';
import { awaitsLeader, isJoiningRole, leadersIn } from '../../system/roles.ts';
import { runDefaults } from '../defaults.ts';
import type { LiveRun } from '../live/live-run.ts';
import { coreOf } from '../parts.ts';
import { contradictionsOf } from '../topology/contradictions.ts';
import { leadersOf, shardsIn } from '../topology/group-statuses.ts';
import { leaderServingAlone, PROMOTION_MS } from '../topology/rejoin.ts';
import { statusWait } from '../waits/start-waits.ts';
import { inMemoryCheck } from './in-memory.ts';
import type { PreparedRun } from './prepare.ts';
import { defaultLimitMs } from './recover.ts';

/** A recovery may need an election, a second one after a split vote, and time to catch up. */
const FAILOVERS_PER_RECOVERY = 3;

/** For the group under test, by what the run has seen so far. */
export function expectationIn(run: PreparedRun, live: LiveRun, hasLeader = true): Expectation {
  const { system, nemeses } = run.dependencies;
  const { topology, reactions, monitor } = live;
  return expectationOf(system, topology.target, topology.map, {
    hasLeader,
    nemeses: nemeses.map(({ name }) => name),
    needsOnlyMajority: coreOf(system, run.spec) === 'majority',
    // An election does not show that an undeclared gateway is meant to follow it.
    hasSeenElections: reactions.hasSeenElections && monitor.gateways.length === 0,
  });
}

/** Servers open their ports before their first election is over, and before they have joined. */
export async function awaitLeader(run: PreparedRun, live: LiveRun): Promise<void> {
  const { monitor, signals, exits, topology } = live;
  const isExpected = expectsLeader(run, live);
  const hasLeader = (statuses: Statuses): boolean => {
    const main = topology.view(statuses);
    if ([...main.values()].some((status) => isJoiningRole(status?.role))) return false;
    const isLed =
      leadersIn(main).length > 0 ||
      shardsIn(main).some((shard) => leadersOf(shard, main).length > 0);
    return (isLed || !isExpected) && contradictionsOf(topology.declared, statuses).length === 0;
  };
  if (run.points !== null || hasLeader(monitor.last)) return;
  run.phases.enter('start', 'waiting for a leader');
  const limitMs = run.dependencies.system.recovery?.failoverWithinMs ?? defaultLimitMs(live);
  await run.waits.during(statusWait(run, live, 'a leader', limitMs), () =>
    monitor.until(hasLeader, limitMs, AbortSignal.any([signals.run, exits.signal])),
  );
}

export function expectsLeader(run: PreparedRun, live: LiveRun): boolean {
  const { recovery } = run.dependencies.system;
  const reported = reportedRoles(live);
  if (recovery === undefined || reported.length === 0 || live.roster.members.length < 2)
    return false;
  return declaresLeader(run.dependencies.system) || reported.some(awaitsLeader);
}

/** Those of the main group, except `node`, the role of any node without a `status`. */
export function reportedRoles({ monitor, topology }: LiveRun): readonly string[] {
  return [...new Set(topology.group.flatMap((node) => monitor.last.get(node)?.role ?? []))].filter(
    (role) => role !== 'node',
  );
}

/** Whether the first fault waits for the topology. A short run has no opening that would need it. */
export function needsTopology(run: PreparedRun, live: LiveRun): boolean {
  if (!live.topology.isLearning || run.spec.plan !== null || !disruptsLeader(run, live))
    return false;
  const isStated = run.dependencies.system.recovery?.topology !== undefined;
  return isStated || run.spec.timeLimitMs >= RUN_MS_MIN || rehearsalOf(run) !== null;
}

/** Null if the plan is executed as it is. */
export function planOpening(
  run: PreparedRun,
  live: LiveRun,
  faults: FaultController,
): Opening | null {
  const { spec, plan } = run;
  const { system, nemeses } = run.dependencies;
  if (live.recovery === null) {
    const hasLeader = system.roles.length > 0 && live.reactions.leadership.leaders.length === 1;
    return hasLeader ? openingFor(spec, plan, nemeses) : null;
  }
  // The stored plan of a rehearsed run gets the recovery limit that the run had.
  for (const { id, at, until } of spec.plan ?? [])
    if (id.split('-')[0] === OPENING_ID) scaleRecovery(run, until - at - marginMsOf(spec));
  if (spec.plan !== null || !testsFailover(run, live)) return null;
  const { found, group } = live.topology;
  if (found === null || found.kind === 'unknown' || group.length < 2) return null;
  const measure = (): number => {
    const failoverMs = failoverMsOf(faults.records) ?? slowestTurnMs(faults.records);
    scaleRecovery(run, failoverMs);
    return failoverMs;
  };
  const retry = {
    afterMs: PROMOTION_MS,
    isDue: () =>
      expectationIn(run, live).source !== 'unpromised' &&
      hasSpareVoter(live) &&
      soleVoter(run, live, faults.records) !== null,
  };
  const settings = { measure, retry, isInMemory: inMemoryCheck(run, live) };
  if (found.kind !== 'leaderless')
    return rehearsalOf(run, settings) ?? openingFor(spec, plan, nemeses, false);
  const areUnconnected = live.services?.links.length === 0;
  const quorum = {
    members: live.roster.members,
    group: peersOf(live),
    hidden: hiddenVoters(run, live),
    areUnconnected,
    records: () => faults.records,
  };
  return quorum.group.length < VOTERS_MIN ? null : rehearsalOf(run, { ...settings, quorum });
}

/** The voters that are known to take the same writes. */
export function peersOf({ topology: { target, found } }: LiveRun): readonly NodeId[] {
  return votersOf(target).filter((node) => found?.group?.includes(node) ?? true);
}

/** The nodes without clients, if they are enough to be the cluster whose failover is promised. */
export function hiddenVoters(run: PreparedRun, live: LiveRun): readonly NodeId[] {
  const hidden = votersOf(live.topology.target).filter((node) => !peersOf(live).includes(node));
  return expectationIn(run, live).source === 'config' && hidden.length >= VOTERS_MIN ? hidden : [];
}

export function hasSpareVoter({ topology }: LiveRun): boolean {
  return canFailOver(topology.target, topology.map);
}

/** The leader that kept serving through the opening's last isolation, if it did. */
export function soleVoter(
  run: PreparedRun,
  live: LiveRun,
  faults: readonly FaultRecord[],
): NodeId | null {
  const opening = lastOpening(faults);
  if (opening === undefined) return null;
  // Writes succeed again while the fault is being healed.
  const until = Math.min(opening.healedAt, opening.planned?.until ?? Infinity);
  return leaderServingAlone(run, live, opening.injectedAt, until);
}

export function scaleRecovery(run: PreparedRun, failoverMs: number): void {
  const neededMs = Math.ceil((FAILOVERS_PER_RECOVERY * failoverMs) / 1_000) * 1_000;
  const { withinMs } = run.dependencies.system.recovery ?? {};
  run.recoverWithinMs = withinMs ?? Math.max(run.recoverWithinMs, neededMs);
}

export function failoverLimitMs({ dependencies }: PreparedRun): number {
  return dependencies.system.recovery?.failoverWithinMs ?? runDefaults.failoverWithinMs;
}

export function rehearsalOf(
  run: PreparedRun,
  settings: Partial<RehearsalSettings> = {},
): Opening | null {
  const { system, nemeses } = run.dependencies;
  return rehearsalFor(run.spec, run.plan, nemeses, {
    withinMs: failoverLimitMs(run),
    measure: () => 0,
    marginMs: marginMsOf(run.spec),
    restartsAll: !system.recovery?.isApplication,
    ...settings,
  });
}

/** Whether Ordeal generates faults that can replace the leader of a user's system. */
export function testsFailover(run: PreparedRun, live: LiveRun): boolean {
  const needsSpare = run.dependencies.system.progressCore === 'majority';
  return (needsSpare ? hasSpareVoter(live) : run.spec.nodes > 1) && disruptsLeader(run, live);
}

export function disruptsLeader(run: PreparedRun, live: LiveRun): boolean {
  const { recovery } = run.dependencies.system;
  return recovery?.automaticFailover !== false && generatesLeaderFaults(run, live);
}

/** Like `disruptsLeader`, but also if the main group has no automatic failover. */
export function generatesLeaderFaults({ spec, dependencies }: PreparedRun, live: LiveRun): boolean {
  const { nemeses, workload } = dependencies;
  // The faults of a fixed interval are in `spec.plan`. A run with the user's own plan has no nemeses.
  const isGenerated = spec.script === null && spec.finding === undefined && spec.profile === null;
  return (
    isGenerated && live.recovery !== null && !workload.needsNoClient && forcesFailover(nemeses)
  );
}
