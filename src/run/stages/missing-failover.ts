// Reports a run in which no new leader, or no bare quorum, served a write.

import { formatDuration } from '../../base/duration.ts';
import { sentenceList } from '../../base/text.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import { lastOpening, OPENING_ID } from '../../faults/plan/opening.ts';
import { hasAllTurns, unservedTurn } from '../../faults/plan/quorum-turns.ts';
import { VOTERS_MIN } from '../../system/quorum.ts';
import {
  declaresFailover,
  declaresLeader,
  mustFailOver,
  PROMISED_REMEDY,
  soleVoterRemedy,
  UNPROMISED_REMEDY,
} from '../failover-promise.ts';
import type { LiveRun } from '../live-run.ts';
import { faultNames } from '../recovery/result.ts';
import { reportContradictions, reportTopology } from '../topology/learn.ts';
import {
  disruptsLeader,
  expectsLeader,
  failoverLimitMs,
  hasSpareVoter,
  hiddenVoters,
  peersOf,
  rehearsalOf,
  reportedRoles,
  soleVoter,
  testsFailover,
} from './failover.ts';
import type { PreparedRun } from './prepare.ts';
import { reportUntestedPromises } from './untested-promises.ts';

const TOO_FEW = `one of two nodes is not a majority, so use at least ${VOTERS_MIN} nodes to require a failover`;

/** Call it after healing. */
export function reportMissingFailover(run: PreparedRun, live: LiveRun): void {
  reportContradictions(run, live);
  reportUntestedPromises(run, live);
  const { found, group } = live.topology;
  if (run.scenarios !== null || disruptsLeader(run, live)) reportTopology(run, live);
  if (found?.kind === 'leaderless') reportQuorums(run, live);
  // `reportTopology` names a shard that has no replica.
  else if (found?.kind !== 'sharded' || group.length > 1) reportLeader(run, live);
}

function reportQuorums(run: PreparedRun, live: LiveRun): void {
  if (!disruptsLeader(run, live) || live.recovery?.failure) return;
  const unserved = unservedTurn(live.faults);
  if (unserved !== undefined) {
    const text = `the remaining majority served no write in ${describeWait(unserved)}; ${remedyOf(run, live)}`;
    if (declaresFailover(run) || (mustFailOver(run, live) && !lacksClients(run, live)))
      run.doubts.push({ code: 'no-failover', text });
    else run.warnings.push({ code: 'quorum-untested', text });
    return;
  }
  const { length } = peersOf(live);
  const hidden = hiddenVoters(run, live).length;
  if (length >= VOTERS_MIN && hasAllTurns(live.faults, length, hidden)) return;
  const need =
    length < VOTERS_MIN
      ? `at least ${VOTERS_MIN} nodes${hasSpareVoter(live) ? ' that take clients, or `groups`' : ''}`
      : 'partition, kill or pause, and a run without --time-limit or --nemesis-interval';
  const text = `the run did not test each quorum, which needs ${need}`;
  if (length < VOTERS_MIN && hidden > 0 && !isShortRun(run, live))
    run.doubts.push({ code: 'no-failover', text });
  else run.warnings.push({ code: declaresFailover(run) ? 'no-failover' : 'quorum-untested', text });
}

function reportLeader(run: PreparedRun, live: LiveRun): void {
  const { failovers } = live.reactions;
  const { found } = live.topology;
  if ((failovers ?? 0) > 0) return;
  if (!testsFailover(run, live)) {
    if (
      run.spec.nodes > 1 &&
      (failovers !== null || declaresFailover(run)) &&
      disruptsLeader(run, live)
    )
      run.warnings.push({ code: 'no-failover', text: `no failover was tested: ${TOO_FEW}` });
    return;
  }
  const mayBeLeaderless = failovers === null && !expectsLeader(run, live);
  if (mayBeLeaderless && reportedRoles(live).length < 2 && !declaresFailover(run)) return;
  const isShort = isShortRun(run, live);
  const isDisputed = found?.kind === 'unknown' && found.leaders.length > 1;
  const why = isDisputed ? found.reason : explain(run, live, isShort);
  const isSmall = (failovers !== null || mayBeLeaderless) && !hasSpareVoter(live);
  const isUnobservable = mayBeLeaderless || isDisputed || lacksClients(run, live);
  const isExcused = isShort || isSmall || (isUnobservable && !declaresFailover(run));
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
function isShortRun(run: PreparedRun, { faults }: LiveRun): boolean {
  const opening = faults.find(({ id }) => id === OPENING_ID);
  const isolatedMs = opening === undefined ? 0 : (opening.healedAt - opening.injectedAt) / 1e6;
  return run.spec.plan !== null || (isolatedMs < failoverLimitMs(run) && rehearsalOf(run) === null);
}

function explain(run: PreparedRun, live: LiveRun, isShort: boolean): string {
  const { spec } = run;
  if (live.reactions.failovers === null) {
    if (reportedRoles(live).length === 0)
      return 'the nodes report no roles; see "Failovers" in docs/reference/clusters.md, and add `status` or `groups`';
    return `no node reported a leader's role, only ${sentenceList(reportedRoles(live))}; if one of these leads, name it in leaderRole`;
  }
  if (spec.plan !== null) return 'the faults had fixed times, and no new leader served a write';
  if (isShort) {
    return `no new leader served a write within the time limit of ${formatDuration(spec.timeLimitMs)}; omit --time-limit to wait for one`;
  }
  const opening = lastOpening(live.faults);
  if (opening === undefined)
    return 'no leader served when the faults were due; check the errors of the clients, or raise failoverWithin if the first election is slow';
  return `no new leader served a write in ${describeWait(opening)}; ${hasSpareVoter(live) ? remedyOf(run, live) : TOO_FEW}`;
}

function describeWait(fault: FaultRecord): string {
  return `the ${Math.round((fault.healedAt - fault.injectedAt) / 1e9)} s of ${faultNames([fault])}`;
}

/** Without roles, only a client on a node can show that it serves. */
function lacksClients({ spec }: PreparedRun, { topology: { found }, clients }: LiveRun): boolean {
  const needsClients = found !== null && found.kind !== 'unknown' && found.source !== 'status';
  return needsClients && spec.concurrency < clients.renewal.clientNodes.length;
}

function remedyOf(run: PreparedRun, live: LiveRun): string {
  if (lacksClients(run, live)) return 'raise --concurrency, so that each node has a client';
  if (!mustFailOver(run, live)) return UNPROMISED_REMEDY;
  const leader = soleVoter(run, live, live.faults);
  return leader === null ? PROMISED_REMEDY : soleVoterRemedy(leader);
}
