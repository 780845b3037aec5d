// Describes the nodes that do not answer their status requests as an obstacle to recovery.

import type { NodeId } from '../../node/types.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import { statusError } from '../stages/readiness.ts';
import type { Obstacle } from './service.ts';

/** For a cluster that has not been ready since the wait began at `since`. */
export function unreadyObstacle(run: PreparedRun, live: LiveRun, since: number): Obstacle {
  const silent = [...live.monitor.last].flatMap(([node, status]) => (status === null ? node : []));
  const absent = silent.find((node) => hasNotReturned(run, live, node, since));
  const why = silent.length === 0 ? 'it was not ready' : `${silent.join(', ')} did not respond`;
  const node = absent ?? silent[0];
  return {
    ...{ kind: 'not-recovered', text: why + statusError(live), ops: [] },
    ...{ isCertain: absent !== undefined, ...(node !== undefined && { node }) },
  };
}

/** False if only its status request may be at fault. As in a round, the second half of the wait counts. */
function hasNotReturned(run: PreparedRun, live: LiveRun, node: NodeId, since: number): boolean {
  const { cluster, monitor, exits, clients, nodes, reactions } = live;
  const respondedAt = monitor.respondedAt.get(node) ?? Number.POSITIVE_INFINITY;
  if (respondedAt > (since + cluster.clock.now()) / 2) return false;
  // The checks of exits decide about a node that stays down, or that may exit by design.
  const last = exits.unexpected.findLast(({ exit }) => exit.node === node);
  if (exits.hasAbandonedNode || (last?.exit.code === 0 && last.time > since)) return false;
  if (clients.renewal.clientNodes.includes(node)) return nodes?.isDownSince(node, since) === true;
  // An application may work without one of its services, but a cluster's members must return.
  const { isApplication } = run.dependencies.system.recovery ?? {};
  return !isApplication || reactions.leadership.lastElected !== null;
}
