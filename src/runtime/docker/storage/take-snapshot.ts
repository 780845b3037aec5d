// Stops the services of a cluster, and saves their volumes if those can replace a first start.

import type { NodeId } from '../../../node/types.ts';
import type { VolumeSnapshot } from '../../abilities/snapshots.ts';
import type { ServiceTraffic } from '../../abilities/traffic.ts';
import type { ServerImplementation } from '../../implementation.ts';
import type { ServerNode } from '../nodes/server-node.ts';
import { type CopyParts, saveVolumes } from './volume-copies.ts';

/** A PID 1 without a signal handler ignores its stop signal, and uses all of this time. */
const GRACE_MS = { withVolumes: 3_000, withoutVolumes: 1_000 };

export interface SnapshotParts extends CopyParts {
  readonly servers: readonly ServerNode[];
  readonly services: Pick<ServerImplementation, 'helpers' | 'jobs' | 'possibleJobs'>;
  /** Those of the servers. The next cluster has others. */
  readonly addresses: readonly string[];
  readonly traffic: ServiceTraffic;
}

/** See `Snapshots.take`. */
export async function takeSnapshot(parts: SnapshotParts): Promise<VolumeSnapshot | null> {
  const { servers, services, traffic, addresses } = parts;
  const volumes = [...new Set(servers.flatMap((server) => server.volumes))];
  const completedJobs = servers
    .filter(({ id, exitCode }) => exitCode === 0 && services.helpers?.includes(id))
    .map(({ id }) => id);
  // A job that failed or is interrupted halfway can be neither skipped nor repeated.
  const jobs = [...Object.keys(services.jobs ?? {}), ...(services.possibleJobs ?? [])];
  const hasUnfinishedJob = jobs.some((id) => !completedJobs.includes(id));
  if (volumes.length === 0 || hasUnfinishedJob) return null;
  const jobLinks = (await traffic.observe()).filter(({ from }) => completedJobs.includes(from));
  await shutDown(servers);
  const { used, hasAddress, ...saved } = await saveVolumes(parts, volumes, addresses);
  // A service may have kept the effects of a job only in memory.
  const keepsJobEffects = servers
    .filter(({ id }) => jobLinks.some(({ to }) => to === id))
    .every((server) => server.exitCode === 0 && server.volumes.some((one) => used.includes(one)));
  if (used.length > 0 && keepsJobEffects && !hasAddress) return { ...saved, completedJobs };
  await saved.remove();
  return null;
}

/** Stops each service after those that depend on it, as Compose does. */
async function shutDown(servers: readonly ServerNode[]): Promise<void> {
  const stops = new Map<NodeId, Promise<unknown>>();
  const stop = (server: ServerNode): Promise<unknown> => {
    const dependents = servers.filter(({ after }) => after.some(({ on }) => on === server.id));
    const graceMs = server.volumes.length > 0 ? GRACE_MS.withVolumes : GRACE_MS.withoutVolumes;
    const stopped =
      stops.get(server.id) ??
      Promise.all(dependents.map(stop)).then(() => server.terminate(graceMs));
    stops.set(server.id, stopped);
    return stopped;
  };
  await Promise.all(servers.map(stop));
}
