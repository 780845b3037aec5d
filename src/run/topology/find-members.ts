// Finds the members that get no requests from clients, in a cluster whose config has no `groups`.

import { sleep } from '../../base/clock.ts';
import type { Statuses } from '../../faults/survey.ts';
import type { NodeId } from '../../node/types.ts';
import { VOTERS_MIN } from '../../system/quorum.ts';
import { declaresReplication, promisesFailover } from '../../system/replication.ts';
import { hasMemberRole, leadersIn, MISSING_ROLE } from '../../system/roles.ts';
import type { NodeStatus } from '../../system/system.ts';
import type { LiveRun } from '../live/live-run.ts';
import { statusesOf } from '../live/monitor.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import { defaultLimitMs } from '../stages/recover.ts';

/** The ports are open by now, so a node that reports no role for this long has another program. */
const ANSWER_MS = 3_000;
/** The usual interval of status requests. */
const POLL_MS = 500;

/** Call it once the cluster is ready. From then on, the monitor asks those members for their roles. */
export async function findMembers(run: PreparedRun, live: LiveRun): Promise<void> {
  const { system } = run.dependencies;
  const { monitor, roster } = live;
  const isDeclared = declaresReplication(system);
  if (system.memberStatus === undefined || run.points !== null) return;
  if (system.recovery?.isApplication && !isDeclared) return;
  const front = system.clientNodes?.(roster.members, run.spec.options) ?? roster.members;
  const hidden = roster.members.filter((node) => !front.includes(node));
  const frontLeaders = (): number => leadersIn(statusesOf(front, monitor.last)).length;
  const mayBeMembers = front.some((node) => hasMemberRole(monitor.last.get(node), node));
  // Beside a whole group, a further node with a role is probably a proxy that forwards the request.
  const isWhole = mayBeMembers && front.length >= VOTERS_MIN && frontLeaders() < front.length;
  if (isWhole || hidden.length < (mayBeMembers ? 1 : 2)) return;

  const members = await askForRoles(run, live, hidden, !mayBeMembers);
  const leaders = leadersIn(members).length;
  const areGroup = leaders > 0 && leaders < members.size;
  const isBehindGateways =
    areGroup && (!mayBeMembers || frontLeaders() > 0 || members.size >= VOTERS_MIN);
  // Clients that reach only one member need not survive its loss, unless the config says so.
  const completesFront =
    mayBeMembers && leaders + frontLeaders() <= 1 && (isDeclared || front.length > 1);
  if (!isBehindGateways && !completesFront) return;
  monitor.hiddenMembers = [...members.keys()];
  monitor.gateways = isBehindGateways ? front : [];
  await monitor.poll();
}

/** The statuses of those that report a role. With `needsLeader`, it waits for their first election. */
async function askForRoles(
  { dependencies: { system } }: PreparedRun,
  live: LiveRun,
  nodes: readonly NodeId[],
  needsLeader: boolean,
): Promise<Statuses> {
  const { monitor, cluster, signals } = live;
  const nowMs = (): number => cluster.clock.now() / 1e6;
  const lastMs = nowMs() + (system.recovery?.failoverWithinMs ?? defaultLimitMs(live));
  const found = new Map<NodeId, NodeStatus>();
  const ask = async (node: NodeId): Promise<void> => {
    // The request is not meant for every program, so its errors are not mistakes in the config.
    const access = { ...monitor.accessTo(node), giveUp: undefined, noteRefusal: undefined };
    const status = await system.memberStatus?.(access, ANSWER_MS).catch(() => null);
    if (status && status.role !== 'node' && !(MISSING_ROLE in status.details))
      found.set(node, status);
  };
  for (let endMs = nowMs() + ANSWER_MS; nowMs() < endMs && !signals.run.aborted;) {
    await Promise.all(nodes.map(ask));
    const expectsLeader =
      [...found].some(([node, status]) => hasMemberRole(status, node)) ||
      (promisesFailover(system) && system.recovery?.topology !== 'leaderless');
    if (needsLeader && expectsLeader && leadersIn(found).length === 0)
      endMs = Math.min(lastMs, nowMs() + ANSWER_MS);
    else if (found.size === nodes.length) break;
    await sleep(cluster.clock, POLL_MS, signals.run);
  }
  return found;
}
