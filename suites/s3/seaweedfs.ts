// The HTTP API of SeaweedFS's masters and volume servers.

import type { HookLinks, Links } from 'ordeal';
import { getPublic, jsonOf } from './http.ts';
import { findMembers } from './status.ts';

/** Undefined if no master is among the nodes. Throws unless exactly one of them leads. */
export async function leadingMaster(
  cluster: HookLinks,
  signal: AbortSignal,
): Promise<Links | undefined> {
  const masters = await findMembers(cluster, 'weed-master', signal);
  const leaders = masters.filter(({ role }) => role === 'leader');
  if (masters.length > 0 && leaders.length !== 1)
    throw new Error(`expected one leader among the masters, found ${leaders.length}`);
  return leaders[0]?.links;
}

/** Compacts the volumes of all buckets, however little garbage they have. */
export async function vacuum(cluster: HookLinks, signal: AbortSignal): Promise<void> {
  const master = await leadingMaster(cluster, signal);
  if (master === undefined) throw new Error('found neither MinIO nor a master of SeaweedFS');
  jsonOf(await getPublic(master, '/vol/vacuum?garbageThreshold=0', signal));
}

export async function seaweedAdvice(
  cluster: HookLinks,
  signal: AbortSignal,
): Promise<Record<string, boolean>> {
  const servers = await findMembers(cluster, 'weed-volume', signal);
  return {
    'seaweedfs-unsynced': servers.length > 0,
  };
}
