// Identifies the program of a node by its responses, and reports its role. This needs no login.

import type { HookLinks, Links, NodeId } from 'ordeal';
import { errorOf, getPublic, jsonOf } from './http.ts';

/** `s3` is any other endpoint, such as the gateway of SeaweedFS. */
type Program = 'minio' | 'weed-master' | 'weed-volume' | 's3';

export interface Status {
  readonly role: string;
  readonly details: { readonly program: Program; readonly lacksTls?: true };
}

export interface Member extends Status {
  readonly links: HookLinks;
}

/** A service that runs another program may never respond. Leaves time within the 5 s for advice. */
const IDENTIFY_MS = 2_000;

export async function status(node: Links, signal: AbortSignal): Promise<Status> {
  // MinIO's check of the cluster waits for all peers, so one paused node would hide the others.
  const reply = await getPublic(node, '/minio/health/live', signal);
  const { headers, lacksTls } = reply;
  const as = (program: Program, role = 'node'): Status => ({
    role,
    details: { program, ...(lacksTls && { lacksTls }) },
  });
  if (String(headers['server']).startsWith('SeaweedFS Volume')) return as('weed-volume');
  if (reply.status === 200)
    return as('minio', headers['x-minio-server-status'] ? 'starting' : 'node');
  if (reply.status >= 500 || /HTTP request .*HTTPS/.test(reply.body)) throw errorOf(reply);
  if (!reply.body.startsWith('404 page not found')) return as('s3');
  const { IsLeader } = jsonOf<{ IsLeader?: true }>(
    await getPublic(node, '/cluster/status', signal),
  );
  return as('weed-master', IsLeader ? 'leader' : 'follower');
}

/** Whether a node can be sent signed requests. These never fall back to plain HTTP. */
export function takesLogin({ details: { program, lacksTls } }: Status): boolean {
  return (program === 'minio' || program === 's3') && !lacksTls;
}

export function linksTo(cluster: HookLinks, home: NodeId): HookLinks {
  const { url, address, tls } = cluster;
  return {
    ...cluster,
    home,
    url: (port, node = home) => url(port, node),
    address: (port, node = home) => address(port, node),
    tls: tls && ((node = home) => tls(node)),
  };
}

export async function identify(
  cluster: HookLinks,
  node: NodeId,
  signal: AbortSignal,
): Promise<Member> {
  const links = linksTo(cluster, node);
  return { links, ...(await status(links, signal)) };
}

/** The nodes of all groups that respond as this program. */
export async function findMembers(
  cluster: HookLinks,
  program: Program,
  signal: AbortSignal,
): Promise<readonly Member[]> {
  signal.throwIfAborted();
  const members = await Promise.all(
    cluster.allNodes.map((node) =>
      identify(cluster, node, AbortSignal.timeout(IDENTIFY_MS)).catch(() => []),
    ),
  );
  return members.flat().filter(({ details }) => details.program === program);
}
