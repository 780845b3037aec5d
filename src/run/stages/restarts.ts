// After healing, restarts the nodes that exited after a storage fault or a kill, as a process
// supervisor would, and passes the outcome to the restart checker.

import type { CheckResult } from '../../../checkers/checker.ts';
import { checkRestarts, type RestartedNode } from '../../../checkers/restart.ts';
import { whyUnreached } from '../../../nemeses/parts/file-evidence.ts';
import { sleep } from '../../base/clock.ts';
import type { FaultController } from '../../faults/controller.ts';
import type { NodeId } from '../../node/types.ts';
import { namesTransientCause } from '../../runtime/lifecycle/repeated-exits.ts';
import type { Cluster, NodeExit } from '../../runtime/types.ts';
import type { LiveRun } from '../live/live-run.ts';
import { stoppedBy } from '../recovery/crashes.ts';
import { statusWait } from '../waits/start-waits.ts';
import { NOTICE_MS } from '../waits/wait-reports.ts';
import type { PreparedRun } from './prepare.ts';
import { isGuaranteed } from './recover.ts';

/** Long, because a node may also exit until a lease of its previous incarnation has expired. */
const RETRY_FOR_NS = 30e9;
/** Leaves a node time to start or exit, and allows about 15 attempts in `RETRY_FOR_NS`. */
const RETRY_EVERY_NS = 2e9;
/** A node that is still starting at the limit gets as long as any start (`START_NS`). */
const LAST_ATTEMPT_NS = 10e9;
/** Servers may listen before they read their data, so a single response proves little. */
const STABLE_NS = 1e9;
/** A node that has exited before is likely to exit again, so it must stay up for longer. */
const STABLE_AGAIN_NS = 5e9;
/** As in Docker, a node that has run for ten seconds has started. */
const START_NS = 10e9;
/** A tenth of `STABLE_NS`, the shortest time that this polling measures. */
const POLL_MS = 100;

export function needsSupervision(live: LiveRun, faults: FaultController): boolean {
  const { cluster, roster } = live;
  const isAnyDamaged = roster.members.some((node) => !faults.undamaged().includes(node));
  return mustRestart(live, faults).length > 0 || (cluster.servers !== undefined && isAnyDamaged);
}

/** The nodes that had a storage fault, and the servers that exited while starting after a kill. */
function mustRestart(
  { cluster, exits, panics }: LiveRun,
  faults: FaultController,
): readonly NodeId[] {
  if (cluster.servers === undefined || faults.hasFailedProcedure) return faults.mustRestart();
  // A panic is already a violation, whose known entry would not accept a second signature.
  const diedOfPanic = (node: NodeId): boolean => panics?.hasPanickedSinceStart(node) === true;
  const failedStarts = exits.unexpected.filter(
    ({ exit, time, restart }) =>
      restart === 'none' &&
      exit.code !== 0 &&
      // A lease or a port of the killed process may outlast all attempts.
      !namesTransientCause(exit) &&
      !diedOfPanic(exit.node) &&
      faults.records.some(
        ({ resolved, injectedAt, healedAt }) =>
          injectedAt < time &&
          time < healedAt + START_NS &&
          stoppedBy(resolved).includes(exit.node),
      ),
  );
  return [...new Set([...faults.mustRestart(), ...failedStarts.map(({ exit }) => exit.node)])];
}

/** Null if no node had to restart, or the run ended meanwhile. */
export async function superviseRestarts(
  run: PreparedRun,
  live: LiveRun,
  faults: FaultController,
): Promise<CheckResult | null> {
  const { cluster, exits, signals } = live;
  // A node that may have been removed is allowed to refuse to start.
  const { members } = live.roster;
  const exitsBefore = exits.all.length;
  const intact = faults
    .undamaged()
    .filter((node) => members.includes(node))
    .filter((node) => !exits.all.some((exit) => exit.node === node && exit.isDamaged));
  if (cluster.servers !== undefined) {
    // A damaged server may have exited only because its peers were down.
    for (const node of members) if (!intact.includes(node)) await faults.retry(node);
  }
  const stateful = await filter(members, (node) => keepsData(cluster, node));
  const suspects = mustRestart(live, faults).filter(
    (node) => stateful.includes(node) && intact.includes(node) && !isStuck(run, live, node),
  );
  if (suspects.length === 0) return null;
  exits.noteEachNodeOnce();
  const states = await run.waits.during(
    { ...statusWait(run, live, `${suspects.join(', ')} to restart`), noticeMs: NOTICE_MS.start },
    () => keepRestarting(live, faults, { suspects, intact }),
  );
  if (signals.run.aborted) return null;
  const exitedAt = Math.min(...suspects.map((node) => exits.firstAt(node) ?? cluster.clock.now()));
  // A stateless service that runs but does not respond is usually waiting for its database.
  const nodes = stateful.map((node): RestartedNode => {
    const own = exits.all.slice(exitsBefore).filter((exit) => exit.node === node);
    const mustStart = suspects.includes(node) && !own.some(blamesDisk);
    return { node, mustStart, state: states.get(node) ?? 'down', exits: own };
  });
  return checkRestarts(nodes, exitedAt);
}

/**
 * Whether the node runs, but has already missed its guaranteed recovery. That result stands, and
 * another wait could only add a reason for `unknown` that an accepted finding does not cover.
 */
function isStuck(run: PreparedRun, { recovery, exits }: LiveRun, node: NodeId): boolean {
  return (
    isGuaranteed(run) &&
    recovery?.failure?.absent === node &&
    exits.unexpected.every(({ exit }) => exit.node !== node)
  );
}

/** Continues until all suspects are up or cannot start, or the time is over. */
async function keepRestarting(
  { cluster, monitor, exits, signals, crashLoops }: LiveRun,
  faults: FaultController,
  { suspects, intact }: Readonly<Record<'suspects' | 'intact', readonly NodeId[]>>,
): Promise<ReadonlyMap<NodeId, RestartedNode['state']>> {
  const { clock } = cluster;
  const start = clock.now();
  const end = start + RETRY_FOR_NS;
  const upSince = new Map<NodeId, number>();
  const states = new Map<NodeId, RestartedNode['state']>();
  const silent = new Set<NodeId>();
  let lastAttempt = Number.NEGATIVE_INFINITY;
  while (!signals.run.aborted) {
    for (const [node, status] of await monitor.poll()) {
      // A simulation profile may lose a status request, so a single miss is tolerated.
      const isDown = (await cluster.nodeState(node)).status === 'down';
      if (status === null && (isDown || silent.has(node))) upSince.delete(node);
      else if (status !== null && !upSince.has(node)) upSince.set(node, clock.now());
      if (status === null) silent.add(node);
      else silent.delete(node);
      const hasExited = exits.all.some((exit) => exit.node === node);
      const stableAt = (upSince.get(node) ?? Infinity) + (hasExited ? STABLE_AGAIN_NS : STABLE_NS);
      const isUp = status !== null && clock.now() >= stableAt;
      states.set(node, isDown ? 'down' : isUp ? 'up' : 'starting');
    }
    const now = clock.now();
    const pending = suspects.map((node) => states.get(node)).filter((state) => state !== 'up');
    const isDecided = ([node, state]: [NodeId, RestartedNode['state']]): boolean =>
      state === 'up' || (state === 'down' && crashLoops.isPermanent(node, start));
    if (pending.length === 0 || [...states].every(isDecided)) return states;
    if (now >= end + (pending.includes('starting') ? LAST_ATTEMPT_NS : 0)) break;
    const down = intact.filter((node) => states.get(node) === 'down');
    if (down.length > 0 && now < end && now >= lastAttempt + RETRY_EVERY_NS) {
      lastAttempt = now;
      // Together, because each may need the others.
      await Promise.all(down.map((node) => faults.retry(node)));
    }
    await sleep(clock, POLL_MS, signals.run);
  }
  // A dependency that came up only for the last attempt may explain all the exits.
  for (const [node, since] of upSince) {
    if (since > lastAttempt - RETRY_EVERY_NS && lastAttempt > 0) states.set(node, 'starting');
  }
  return states;
}

/** A simulation profile damages disks and fails syncs outside the plan, and is never healed. */
function blamesDisk(exit: NodeExit): boolean {
  return exit.isDamaged === true || exit.isRefusedSync === true;
}

async function keepsData(cluster: Cluster, node: NodeId): Promise<boolean> {
  const files = (await cluster.disks?.diskStatistics(node, false))?.files;
  return files === undefined || whyUnreached(files) === null;
}

async function filter(
  nodes: readonly NodeId[],
  test: (node: NodeId) => Promise<boolean>,
): Promise<readonly NodeId[]> {
  const results = await Promise.all(nodes.map(test));
  return nodes.filter((_, index) => results[index]);
}
