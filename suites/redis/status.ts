// The role of a Redis server, a sentinel, or a member of a Redis Cluster.

import type { Redis } from 'ioredis';
import type { Links, NodeId, StatusAnswer } from 'ordeal';
import { membersOf, shardOf } from './cluster.ts';
import { infoField, withServer } from './connections.ts';

export function status(links: Links, signal: AbortSignal): Promise<StatusAnswer> {
  return withServer(links, links.home, signal, (client) => statusOf(client, links.home));
}

/** The detail `awaits` names what the node lacks before it can take part in a failover. */
export async function statusOf(client: Redis, node: NodeId): Promise<StatusAnswer> {
  const info = await client.info();
  // In a Compose stack, a sentinel is a separate node.
  if (infoField(info, 'sentinel_masters') !== undefined)
    return { role: 'sentinel', details: info.includes(',slaves=0,') ? { awaits: 'replicas' } : {} };
  const role =
    infoField(info, 'role') === 'master' ? { role: 'primary', leader: node } : { role: 'replica' };
  const link = infoField(info, 'master_link_status') ?? '';
  const details = {
    version: infoField(info, 'valkey_version') ?? infoField(info, 'redis_version') ?? '',
    link,
    ...(link === 'down' && { awaits: 'primary' }),
  };
  if (infoField(info, 'cluster_enabled') !== '1') return { ...role, details };
  const [members, state] = await Promise.all([client.cluster('NODES'), client.cluster('INFO')]);
  const shard = shardOf(membersOf(String(members)));
  // Every member starts as a primary without slots, which is not a claim to lead.
  if (shard === undefined) return { role: 'node', details: { ...details, awaits: 'slots' } };
  const isUp = infoField(state, 'cluster_state') === 'ok';
  return { ...role, shard, details: isUp ? details : { ...details, awaits: 'cluster' } };
}
