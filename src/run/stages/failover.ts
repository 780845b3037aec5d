// Rehearses a failover: waits for a leader, plans its isolation, and reports a run in which no new
// leader served a write.

import { formatDuration } from '../../base/duration.ts';
import { sentenceList } from '../../base/text.ts';
import type { FaultController } from '../../faults/controller.ts';
import { failoverMsOf, OPENING_ID, type Opening, openingFor } from '../../faults/plan/opening.ts';
import { marginMsOf, rehearsalFor } from '../../faults/plan/rehearsal.ts';
import { awaitsLeader, claimsToLead } from '../../system/roles.ts';
import { runDefaults } from '../defaults.ts';
import {
  declaresFailover,
  declaresLeader,
  mustFailOver,
  PROMISED_REMEDY,
  UNPROMISED_REMEDY,
} from '../failover-promise.ts';
import type { LiveRun } from '../live-run.ts';
import type { Statuses } from '../monitor.ts';
import { faultNames } from '../recovery/result.ts';
import type { PreparedRun } from './prepare.ts';
import { defaultLimitMs } from './recover.ts';

/** A recovery may need an election, a second one after a split vote, and time to catch up. */
const FAILOVERS_PER_RECOVERY = 3;
/** One of two nodes is not a majority, so such a cluster need not fail over. */
export const NODES_MIN = 3;
const TOO_FEW = `one of two nodes is not a majority, so use at least ${NODES_MIN} nodes to require a failover`;

/** Servers open their ports before their first election is over. */
export async function awaitLeader(run: PreparedRun, live: LiveRun): Promise<void> {
  const { monitor, signals, exits } = live;
  const hasLeader = (statuses: Statuses): boolean =>
    [...statuses].some(([node, status]) => status !== null && claimsToLead(status, node));
  if (run.points !== null || !expectsLeader(run, live) || hasLeader(monitor.last)) return;
  run.phases.enter('start', 'waiting for a leader');
  const limitMs = run.dependencies.system.recovery?.failoverWithinMs ?? defaultLimitMs(live);
  await monitor.until(hasLeader, limitMs, AbortSignal.any([signals.run, exits.signal]));
}

export function expectsLeader(run: PreparedRun, live: LiveRun): boolean {
  const { recovery } = run.dependencies.system;
  const reported = reportedRoles(live);
  if (recovery === undefined || reported.length === 0 || live.roster.members.length < 2)
    return false;
  return declaresLeader(run) || reported.some(awaitsLeader);
}

/** Leaves out `node`, the role of any node without a `status`. */
function reportedRoles({ monitor }: LiveRun): readonly string[] {
  return [...new Set([...monitor.last.values()].flatMap((status) => status?.role ?? []))].filter(
    (role) => role !== 'node',
  );
}

/** Null if the plan is executed as it is. */
export function planOpening(
  run: PreparedRun,
  live: LiveRun,
  faults: FaultController,
): Opening | null {
  const { spec, plan } = run;
  const { system, nemeses } = run.dependencies;
  if (live.reactions.leadership.leaders.length !== 1) return null;
  if (live.recovery === null)
    return system.roles.length > 0 ? openingFor(spec, plan, nemeses) : null;
  // The stored plan of a rehearsed run gets the recovery limit that the run had.
  const stored = spec.plan?.find(({ id }) => id === OPENING_ID);
  if (stored !== undefined) scaleRecovery(run, stored.until - stored.at - marginMsOf(spec));
  if (spec.plan !== null || !testsFailover(run, live)) return null;
  const rehearsal = rehearsalOf(run, () => {
    const failoverMs = failoverMsOf(faults.records) ?? 0;
    scaleRecovery(run, failoverMs);
    return failoverMs;
  });
  return rehearsal ?? openingFor(spec, plan, nemeses, false);
}

export function scaleRecovery(run: PreparedRun, failoverMs: number): void {
  const neededMs = Math.ceil((FAILOVERS_PER_RECOVERY * failoverMs) / 1_000) * 1_000;
  const { withinMs } = run.dependencies.system.recovery ?? {};
  run.recoverWithinMs = withinMs ?? Math.max(run.recoverWithinMs, neededMs);
}

function failoverLimitMs({ dependencies }: PreparedRun): number {
  return dependencies.system.recovery?.failoverWithinMs ?? runDefaults.failoverWithinMs;
}

function rehearsalOf(run: PreparedRun, measure: () => number): Opening | null {
  const { system, nemeses } = run.dependencies;
  return rehearsalFor(run.spec, run.plan, nemeses, {
    withinMs: failoverLimitMs(run),
    measure,
    marginMs: marginMsOf(run.spec),
    restartsAll: !system.recovery?.isApplication,
  });
}

/** Whether Ordeal generates faults that can replace the leader of a user's system. */
function testsFailover(run: PreparedRun, live: LiveRun): boolean {
  const nodesMin = run.dependencies.system.progressCore === 'majority' ? NODES_MIN : 2;
  return run.spec.nodes >= nodesMin && disruptsLeader(run, live);
}

function disruptsLeader({ spec, dependencies }: PreparedRun, live: LiveRun): boolean {
  const { system, nemeses, workload } = dependencies;
  // The faults of a fixed interval are in `spec.plan`. A run with the user's own plan has no nemeses.
  const isGenerated = spec.script === null && spec.finding === undefined && spec.profile === null;
  return (
    isGenerated &&
    live.recovery !== null &&
    !workload.needsNoClient &&
    system.recovery?.automaticFailover !== false &&
    nemeses.some(({ failover, stopsLeader }) => failover ?? stopsLeader)
  );
}

/** Call it after healing. `firstLeaders` is the number of leaders before the first fault. */
export function reportMissingFailover(run: PreparedRun, live: LiveRun, firstLeaders: number): void {
  const { failovers } = live.reactions;
  if ((failovers ?? 0) > 0) return;
  if (!testsFailover(run, live)) {
    if (
      run.spec.nodes === 2 &&
      (failovers !== null || declaresFailover(run)) &&
      disruptsLeader(run, live)
    )
      run.warnings.push({ code: 'no-failover', text: `no failover was tested: ${TOO_FEW}` });
    return;
  }
  const mayBeLeaderless = failovers === null && !expectsLeader(run, live);
  if (mayBeLeaderless && reportedRoles(live).length < 2 && !declaresFailover(run)) return;
  const isShort = run.spec.plan !== null || !hadTimeToFailOver(run, live);
  const why =
    firstLeaders > 1 ? `${firstLeaders} nodes led at the start` : explain(run, live, isShort);
  const isSmall = failovers !== null && run.spec.nodes < NODES_MIN;
  const isExcused = isShort || isSmall || mayBeLeaderless || firstLeaders > 1;
  // A cluster whose leader could not be isolated has not shown that it lacks a failover by design.
  const isUnexplained =
    failovers === null ? declaresLeader(run) : live.faults.every(({ id }) => id !== OPENING_ID);
  const isGap = !isExcused && (isUnexplained || mustFailOver(run, live));
  (isGap ? run.doubts : run.warnings).push({
    code: 'no-failover',
    text: `no failover was tested: ${why}`,
  });
}

/** The short opening can also outlast a low `failoverWithin`. */
function hadTimeToFailOver(run: PreparedRun, { faults }: LiveRun): boolean {
  const opening = faults.find(({ id }) => id === OPENING_ID);
  const isolatedMs = opening === undefined ? 0 : (opening.healedAt - opening.injectedAt) / 1e6;
  return isolatedMs >= failoverLimitMs(run) || rehearsalOf(run, () => 0) !== null;
}

function explain(run: PreparedRun, live: LiveRun, isShort: boolean): string {
  const { spec } = run;
  if (live.reactions.failovers === null) {
    if (reportedRoles(live).length === 0)
      return 'the nodes report no roles; see "Failovers" in docs/clusters.md';
    return `no node reported a leader's role, only ${sentenceList(reportedRoles(live))}; if one of these leads, name it in leaderRole`;
  }
  if (spec.plan !== null) return 'the faults had fixed times, and no new leader served a write';
  if (isShort) {
    return `no new leader served a write within the time limit of ${formatDuration(spec.timeLimitMs)}; omit --time-limit to wait for one`;
  }
  const opening = live.faults.find(({ id }) => id === OPENING_ID);
  if (opening === undefined)
    return 'no leader served when the faults were due; check the errors of the clients, or raise failoverWithin if the first election is slow';
  const seconds = Math.round((opening.healedAt - opening.injectedAt) / 1e9);
  const remedy = mustFailOver(run, live) ? PROMISED_REMEDY : UNPROMISED_REMEDY;
  return `no new leader served a write in the ${seconds} s of ${faultNames([opening])}; ${spec.nodes < NODES_MIN ? TOO_FEW : remedy}`;
}
