// Creates the bucket, and checks that the nodes form one store.

import { randomUUID } from 'node:crypto';
import type { HookLinks, StatusAnswer } from 'ordeal';
import { Bucket } from './bucket.ts';
import { hasCode } from './errors.ts';
import { leadingMaster } from './seaweedfs.ts';
import { identify, takesLogin } from './status.ts';

/** A server without a quorum holds a request for minutes. A new attempt may succeed sooner. */
const ATTEMPT_MS = 15_000;

export function whyNotReady(statuses: readonly (StatusAnswer | null)[]): string | null {
  if (statuses.some((each) => each?.role === 'starting'))
    return 'MinIO is still waiting for the drives of its peers';
  return statuses.includes(null) ? 'a node does not serve requests' : null;
}

export async function prepare(cluster: HookLinks, setup: AbortSignal): Promise<void> {
  const limit = new AbortController();
  const timer = setTimeout(() => limit.abort(), ATTEMPT_MS);
  try {
    await shareObject(cluster, AbortSignal.any([setup, limit.signal]));
  } catch (error) {
    throw limit.signal.aborted
      ? unformed(`no object was stored and read within ${ATTEMPT_MS / 1_000} s`)
      : error;
  } finally {
    clearTimeout(timer);
  }
}

async function shareObject(cluster: HookLinks, signal: AbortSignal): Promise<void> {
  const members = await Promise.all(cluster.nodes.map((node) => identify(cluster, node, signal)));
  if (members.some(({ details }) => details.program === 'weed-volume'))
    await leadingMaster(cluster, signal).catch(({ message }) => Promise.reject(unformed(message)));
  const key = `probes/${randomUUID()}`;
  // Reaches each member, or else each node behind a round-robin proxy.
  const readers = members.map((each) => (takesLogin(each) ? each.links : cluster));
  try {
    await Bucket.use(cluster, async (bucket) => {
      if (!(await bucket.exists(signal))) await bucket.create(signal);
      await bucket.put(key, key, signal);
    });
    for (const reader of readers) {
      if ((await Bucket.use(reader, (bucket) => bucket.get(key, signal))) === null)
        throw unformed(`${reader.home} lacks an object that was written through ${cluster.home}`);
    }
  } catch (error) {
    const isSplit = hasCode(error, 'NoSuchBucket', 'BucketAlreadyOwnedByYou');
    throw isSplit ? unformed('only some nodes have the bucket') : error;
  }
}

function unformed(cause: string): Error {
  return new Error(`the cluster did not form: ${cause}`);
}
