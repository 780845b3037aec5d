// Connects the topology watch to a live run, and reports what its conclusion leaves untested.

import { sleep } from '../../base/clock.ts';
import { declaresLeader } from '../../system/failover.ts';
import { VOTERS_MIN } from '../../system/quorum.ts';
import { declaresReplication } from '../../system/replication.ts';
import { describeTopology } from '../../system/topology.ts';
import { contradictedGroups, unconfirmedTopology } from '../../verdict/untested/topology.ts';
import { noteShortfall } from '../judging/warnings.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { PreparedRun } from '../stages/prepare.ts';

/** Short, because the first fault waits for this polling. */
const TICK_MS = 20;
/** A sample takes about a second, so this leaves time for an election and for a low rate. */
const LEARNING_MS_MAX = 10_000;
/** A run with a time limit keeps most of it for faults. */
const RUN_SHARE_MAX = 1 / 5;

/** Call it before the load, once `live.nodes` is set. */
export function watchTopology(run: PreparedRun, live: LiveRun): void {
  const { topology, monitor, reactions } = live;
  if (!isCluster(run, live)) return;
  topology.begin({
    stated: run.dependencies.system.recovery?.topology,
    declaresLeader: declaresLeader(run.dependencies.system),
    clientNodes: live.clients.renewal.clientNodes,
    gateways: monitor.gateways,
    statuses: () => monitor.last,
    isStarting: () => live.recovery?.isWaiting === true,
    onFound: (statuses) => reactions.startFrom(statuses),
  });
}

function isCluster({ dependencies, points, work }: PreparedRun, live: LiveRun): boolean {
  const { system, workload } = dependencies;
  const { members } = live.roster;
  if (live.recovery === null || points !== null || workload.needsNoClient) return false;
  if (members.length < 2) return false;
  if (live.nodes !== null || declaresReplication(system)) return true;
  if (live.reactions.leadership.lastElected !== null) return true;
  // A config whose clients use a proxy counts as an application. Two services behind one are
  // usually a database and a cache, whereas three are enough for a quorum.
  const hidden = members.filter((node) => !live.clients.renewal.clientNodes.includes(node));
  return (
    work.probes === undefined && hidden.length >= (system.recovery?.isApplication ? VOTERS_MIN : 2)
  );
}

/** Call it under load, before the first fault. */
export async function learnTopology({ spec }: PreparedRun, live: LiveRun): Promise<void> {
  const { topology, cluster, signals, recovery } = live;
  const shareMs = spec.baseTimeLimitMs === undefined ? spec.timeLimitMs * RUN_SHARE_MAX : null;
  const end = cluster.clock.now() + Math.min(LEARNING_MS_MAX, shareMs ?? LEARNING_MS_MAX) * 1e6;
  const hasLoad = (): boolean => !signals.work.aborted && !!recovery?.hasLoad && !recovery.failure;
  while (topology.isLearning && hasLoad() && cluster.clock.now() < end)
    await sleep(cluster.clock, TICK_MS, signals.work);
  topology.conclude();
}

/** Any plan may rely on the groups, but only some are meant to suit the topology. */
export function reportTopology(run: PreparedRun, { topology }: LiveRun, suitsIt: boolean): void {
  if (topology.declared !== null) topology.conclude();
  run.doubts.push(...contradictedGroups(topology.contradictions));
  const { found } = topology;
  if (found === null || !suitsIt) return;
  const stated = run.dependencies.system.recovery?.topology;
  noteShortfall(run, unconfirmedTopology(found, stated, describeTopology(found)));
}
