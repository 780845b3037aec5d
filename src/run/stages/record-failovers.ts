// Records what a run did about the failovers that its config promises, for src/verdict/audit.

import type { FaultRecord } from '../../faults/fault-record.ts';
import { lastOpening, OPENING_ID } from '../../faults/plan/opening.ts';
import { hasAllTurns, unservedTurn } from '../../faults/plan/quorum-turns.ts';
import { forcesFailover } from '../../faults/plan/rehearsal.ts';
import type { NodeId } from '../../node/types.ts';
import type { MissingFailover } from '../../results/facts.ts';
import type { Claim } from '../../system/claims.ts';
import { declaresLeader } from '../../system/failover.ts';
import { failoverClaim, impossibleFailover, obstacleOfGroup } from '../../system/list-claims.ts';
import { canFailOver, VOTERS_MIN } from '../../system/quorum.ts';
import { promisesFailover } from '../../system/replication.ts';
import type { LiveRun } from '../live/live-run.ts';
import { faultNames } from '../recovery/result.ts';
import { reportTopology } from '../topology/learn.ts';
import {
  disruptsLeader,
  expectationIn,
  expectsLeader,
  failoverLimitMs,
  generatesLeaderFaults,
  hasSpareVoter,
  hiddenVoters,
  peersOf,
  rehearsalOf,
  reportedRoles,
  soleVoter,
  testsFailover,
} from './failover.ts';
import type { PreparedRun } from './prepare.ts';

/** Call it after healing, unless the run was stopped. */
export function recordFailovers(run: PreparedRun, live: LiveRun): void {
  const { system, workload } = run.dependencies;
  const { topology, reactions } = live;
  const { map, target: main } = topology;
  const suitsTopology = run.scenarios !== null || disruptsLeader(run, live);
  reportTopology(run, live, suitsTopology);
  const nodes = topology.found?.unreplicated;
  if (suitsTopology && nodes !== undefined) run.facts.push({ kind: 'no-replica', nodes });
  if (reactions.failovers && run.scenarios === null)
    run.facts.push({ kind: 'failover', group: main.name, isServed: true });
  const opening = missingFailover(run, live);
  if (opening !== null) run.facts.push(opening);
  if (isWhole(run) || run.scenarios !== null) {
    const impossible = impossibleFailover(system, map, workload.needsNoClient === true);
    const node = impossible.length === 0 ? unlistedVoter(run, live) : undefined;
    if (node !== undefined) run.facts.push({ kind: 'unlisted-voter', group: main.name, node });
    run.claims.push(...impossible);
  }
  run.claims.push(...unforcedFailovers(run, live));
}

/** Whether Ordeal generated the plan, and it has the time to wait for a failover. */
export function isWhole(run: PreparedRun): boolean {
  const { spec, points } = run;
  return points === null && spec.plan === null && spec.profile === null && !!rehearsalOf(run);
}

/** The promises that the run does not try to test. */
export function unforcedFailovers(run: PreparedRun, live: LiveRun): readonly Claim[] {
  const { system, nemeses } = run.dependencies;
  const { map, target } = live.topology;
  // A flag may exclude the failover for one run, but a config would do so for all.
  const isConfigured = nemeses.length > 0 && `${run.spec.nemesis}` === `${system.usualNemeses}`;
  if (isConfigured && !forcesFailover(nemeses) && promisesFailover(system))
    return [failoverClaim(system, target, map, { isRequired: false, untestable: 'no-nemesis' })];
  const others = map.isDeclared && generatesLeaderFaults(run, live) ? map.groups.slice(1) : [];
  return others.flatMap((group) => {
    const isPromised = !group.isShard && canFailOver(group, map) && promisesFailover(system, group);
    const untestable = obstacleOfGroup(system, group, map) ?? (isPromised && 'only-main-group');
    return untestable ? failoverClaim(system, group, map, { isRequired: false, untestable }) : [];
  });
}

/** A service in no group, to which a pair of voters connects on a port that they use between them. */
function unlistedVoter(run: PreparedRun, live: LiveRun): NodeId | undefined {
  const { map, group, target } = live.topology;
  if (!map.isDeclared || hasSpareVoter(live)) return undefined;
  if (!promisesFailover(run.dependencies.system, target)) return undefined;
  const listed = [...map.gateways, ...map.groups.flatMap(({ nodes }) => nodes)];
  const links = live.services?.links.filter(({ from }) => group.includes(from)) ?? [];
  const ports = links.flatMap(({ to, port }) => (group.includes(to) ? port : []));
  return links.find(({ to, port }) => !listed.includes(to) && ports.includes(port))?.to;
}

/** Null if the plan was not meant to force a failover, or has done so. */
function missingFailover(run: PreparedRun, live: LiveRun): MissingFailover | null {
  const { spec, dependencies } = run;
  const { faults, topology, clients } = live;
  const { found, group } = topology;
  const { failovers } = live.reactions;
  if (!disruptsLeader(run, live)) return null;
  const isLeaderless = found?.kind === 'leaderless';
  const voters = { peers: peersOf(live).length, hidden: hiddenVoters(run, live).length };
  const waited = isLeaderless ? unservedTurn(faults) : lastOpening(faults);
  const hasTurns = voters.peers >= VOTERS_MIN && hasAllTurns(faults, voters.peers, voters.hidden);
  const isSettled = isLeaderless
    ? live.recovery?.failure || (waited === undefined && hasTurns)
    : failovers || spec.nodes < 2 || (found?.kind === 'sharded' && group.length < 2);
  if (isSettled) return null;
  const opening = faults.find(({ id }) => id === OPENING_ID);
  // The short opening can also outlast a low `failoverWithin`.
  const isShort = lengthMs(opening) < failoverLimitMs(run) && rehearsalOf(run) === null;
  const needsClients = found !== null && found.kind !== 'unknown' && found.source !== 'status';
  const isDisputed = found?.kind === 'unknown' && found.leaders.length > 1;
  return {
    kind: 'opening',
    group: topology.target.name,
    expected: isLeaderless ? 'majority-serves' : 'new-leader',
    source: expectationIn(run, live).source,
    wait: waited && { fault: faultNames([waited]), ms: lengthMs(waited) },
    shortenedBy: spec.plan !== null ? 'fixed-times' : isShort ? 'time-limit' : undefined,
    timeLimitMs: spec.timeLimitMs,
    hasSpareVoter: hasSpareVoter(live),
    wasTried: testsFailover(run, live),
    lacksClients: needsClients && spec.concurrency < clients.renewal.clientNodes.length,
    leader: failovers !== null ? 'seen' : expectsLeader(run, live) ? 'expected' : 'none',
    namesLeader: declaresLeader(dependencies.system),
    wasIsolated: opening !== undefined,
    roles: reportedRoles(live),
    dispute: isDisputed ? found.reason : undefined,
    soleVoter: soleVoter(run, live, faults) ?? undefined,
    voters,
  };
}

function lengthMs(fault: FaultRecord | undefined): number {
  return fault === undefined ? 0 : (fault.healedAt - fault.injectedAt) / 1e6;
}
