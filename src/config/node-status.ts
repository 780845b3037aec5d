// Requests the status of a node of a user's system, with the request that fits its place in the cluster.

import { within } from '../base/clock.ts';
import { nodesWithClients } from '../clients/client-nodes.ts';
import type { NodeId } from '../node/types.ts';
import type { NodeAccess } from '../system/node-access.ts';
import { claimsToLead } from '../system/roles.ts';
import type { NodeStatus, System } from '../system/system.ts';
import type { StatusAnswer } from './definition.ts';
import { CLUSTER, type GroupStatus, isMember, MEMBER_STATUS } from './groups/declared.ts';
import { callHook } from './guards/call-hook.ts';
import type { OwnSystem } from './own.ts';

/** The status of a node that is up, and reports no role. */
const SILENT: NodeStatus = { role: 'node', leader: null, details: {} };

export async function statusOf(
  own: OwnSystem,
  access: NodeAccess,
  timeoutMs: number,
): Promise<NodeStatus | null> {
  const { node } = access;
  const { [CLUSTER]: cluster, status: request, leaderRole } = own.definition;
  const ofClients =
    request && nodesWithClients(own, [node]).length > 0 ? { request, path: ['status'] } : null;
  const groups = (cluster?.groups.filter((group) => isMember(cluster, group, node)) ?? []).flatMap(
    ({ status, ...group }) =>
      status && !status.exempt?.includes(node) ? { ...group, status } : [],
  );
  if (groups.length === 0) {
    if (ofClients !== null)
      return normalise(await send(own, ofClients, access, timeoutMs), node, leaderRole);
    const [port] = own.shapeOf(node, access.nodes, access.options).ports;
    return port === undefined || (await access.isListening(port, timeoutMs)) ? SILENT : null;
  }
  // Groups that share a status share one request.
  const sent = new Map<string, Promise<StatusAnswer | null>>();
  const [isReady, ...statuses] = await Promise.all([
    ofClients === null || send(own, ofClients, access, timeoutMs),
    ...groups.map(async (group) => {
      const key = group.status.path.join('.');
      const answer = sent.get(key) ?? send(own, group.status, access, timeoutMs);
      sent.set(key, answer);
      const status = normalise(await answer, node, group.leaderRole);
      return status && ([group.name, status] as const);
    }),
  ]);
  if (!isReady || !statuses.every((each) => each !== null)) return null;
  const differ = sent.size > 1 || new Set(groups.map((group) => group.leaderRole)).size > 1;
  return differ ? merge(statuses, node) : (statuses[0]?.[1] ?? null);
}

/** The status in the node's first group, with its role in each group as `shards`. */
function merge(statuses: readonly (readonly [string, NodeStatus])[], node: NodeId): NodeStatus {
  const roles = statuses.map(([name, status]) => [
    name,
    status.shards?.[name] ?? (claimsToLead(status, node) ? 'leader' : status.role),
  ]);
  const all = statuses.map(([, status]) => status);
  return {
    ...(all[0] ?? SILENT),
    details: Object.assign({}, ...all.map(({ details }) => details).reverse()),
    shards: Object.assign({}, ...all.map(({ shards }) => shards), Object.fromEntries(roles)),
  };
}

export function memberStatusOf(own: OwnSystem): Pick<System, 'memberStatus'> {
  const { status, [MEMBER_STATUS]: request = status, leaderRole } = own.definition;
  if (request == null || own.definition[CLUSTER] !== undefined) return {};
  return {
    // The node may run another program, so no answer of it is a mistake in the config.
    memberStatus: async ({ giveUp: _, noteRefusal: __, ...access }, timeoutMs) => {
      const answer = await send(own, { request, path: ['status'] }, access, timeoutMs);
      return normalise(answer, access.node, leaderRole);
    },
  };
}

function send(
  own: OwnSystem,
  { request, path }: GroupStatus,
  access: NodeAccess,
  timeoutMs: number,
): Promise<StatusAnswer | null> {
  const call = { path, access, timeoutMs, isRequired: own.definition.ready === undefined };
  return within(access.clock, timeoutMs, (signal) =>
    callHook(own, { ...call, signal }, (links) => request(links, signal)),
  );
}

function normalise(
  answer: StatusAnswer | null,
  node: NodeId,
  leaderRole: string | undefined,
): NodeStatus | null {
  if (answer === null) return null;
  const leads = (role: string): boolean => role.toLowerCase() === leaderRole?.toLowerCase();
  const { shards, ...rest } = answer;
  const roles = Object.entries(shards ?? {}).filter(([, role]) => role !== null);
  return {
    leader: null,
    details: {},
    ...rest,
    ...(leads(answer.role) && { leader: node }),
    ...(shards && {
      shards: Object.fromEntries(
        roles.map(([name, role]) => [name, leads(role) ? 'leader' : role]),
      ),
    }),
  };
}
