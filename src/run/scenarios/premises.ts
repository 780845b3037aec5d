// Says which premise of a scenario did not occur, and how the user can bring it about.

import {
  INSTALL_MOMENT,
  type Premise,
  type UnmetPremise,
} from '../../faults/vocabulary/scenario.ts';
import { describeMiss, unrequiredFailover } from '../../verdict/audit/failover.ts';
import type { StepParts } from './step-parts.ts';

const NO_REPLICA = 'the busiest shard has no replica; give each shard one';
const UNSERVED =
  'requests to the healthy nodes kept failing beside a faulty minority, although the config has `progress: majority`; see their errors in the report';
const SHORT_LOG =
  'configure a snapshot every 20 to 50 writes and a short log, or add a `maintenance` command that truncates the log';

/** Describes the first of them, unless a later one is promised. `lacksService`: a round of churn stalled. */
export function describeUnmet(
  unmet: readonly Premise[],
  parts: StepParts,
  lacksService: boolean,
): UnmetPremise | undefined {
  const premise = unmet.find((each) => isPromisedBy(parts, each)) ?? unmet[0];
  if (premise === undefined) return undefined;
  if (parts.scope.lacksReplica)
    return { premise, reason: NO_REPLICA, remedy: 'give each shard a replica' };
  const isPromised = isPromisedBy(parts, premise);
  const { snapshotRemedy } = parts.run.dependencies.system;
  const reason = lacksService ? UNSERVED : reasonFor(premise, parts, snapshotRemedy);
  const remedy =
    premise === 'snapshot'
      ? (snapshotRemedy ?? 'snapshot every 20 to 50 writes (docs/clusters/scenarios.md)')
      : premise === 'failover' && unrequiredFailover(parts.timing.expectation).remedy;
  return { premise, reason, ...(remedy && { remedy }), ...(isPromised && { isPromised }) };
}

function isPromisedBy({ snapshots }: StepParts, premise: Premise): boolean {
  return premise === 'quorum' || (premise === 'snapshot' && snapshots.isDeclared);
}

function reasonFor(
  premise: Premise,
  { timing, snapshots, faults }: StepParts,
  snapshotRemedy: string | undefined,
): string {
  const waitedMs = timing.withinMs;
  switch (premise) {
    case 'roles':
      return 'another node had become the leader before the fault; use fewer --jobs, or a longer election timeout';
    case 'shard':
      return 'the replicas of the busiest shard are unknown; report each role and shard with `status`';
    case 'failover':
      return unrequiredFailover(timing.expectation).reason;
    case 'quorum':
      return describeMiss('', { expected: 'majority-serves', demand: 'required', waitedMs });
    case 'writes':
      return 'the remaining nodes acknowledged no write in a step that waits for one; if they need more time, raise `failoverWithin` or --rate';
    case 'reads':
      return 'the remaining nodes served no read; if they need more time, raise `failoverWithin` or --rate';
    case 'snapshot':
      if (snapshotRemedy !== undefined)
        return snapshots.isDeclared
          ? `the lagging node did not show the moment ${INSTALL_MOMENT}; check its event; ${snapshotRemedy}`
          : `no snapshot was seen to be installed on the lagging node; ${snapshotRemedy}`;
      return snapshots.isDeclared
        ? `the lagging node did not show the moment ${INSTALL_MOMENT}; correct its event, or ${SHORT_LOG}`
        : `no snapshot was seen to be installed on the lagging node; ${SHORT_LOG}; if the node logs an install, declare that line as the moment ${INSTALL_MOMENT} (see "Snapshots" in docs/clusters/scenarios.md)`;
    case 'repair':
      return 'a snapshot replaced the log of the returning node before it could repair it; keep a longer log, such as 50 entries';
    case 'absence':
      return `Kubernetes started ${faults.returnedEarly} again before its fault was healed; a pod stays down only if it belongs to a StatefulSet in a namespace that Ordeal has created, and stays paused only until its liveness probe fails`;
    case 'return':
      return 'a pod could not start while another one had a fault; if its StatefulSet waits until the earlier pods are ready, set `podManagementPolicy: Parallel`';
    case 'transfer':
      return 'the leadership did not move to another node; check the nemesis that has `deposesLeader`';
    case 'promotion':
      return 'the node did not win an election, so clients may not have read its data; try again, and give all nodes the same election priority';
  }
}
