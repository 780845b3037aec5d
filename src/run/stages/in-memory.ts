// Recognises a cluster that keeps its data only in memory, and so cannot survive a restart of all
// nodes. Any sign that it is meant to be durable keeps that restart in the plan.

import { deploymentFor } from '../../registry/node-kind.ts';
import type { LiveRun } from '../live-run.ts';
import type { PreparedRun } from './prepare.ts';

const LIMIT =
  'the nodes have no data directory or volume and wrote no data file, so they were not all restarted at once; if the system must be durable, give it {data}, data() or a Compose volume';

/**
 * Returns a check that adds the run's limit if it resolves to true. Call that after the nodes have
 * served writes. Undefined if the config already rules such a cluster out.
 */
export function inMemoryCheck(
  run: PreparedRun,
  { cluster, topology: { found }, roster }: LiveRun,
): (() => Promise<boolean>) | undefined {
  const { system, nemeses } = run.dependencies;
  const { servers } = cluster;
  if (servers?.mayStoreData === undefined || system.recovery?.isApplication) return undefined;
  // This usually means consensus, which needs a durable log, so a missing directory is a mistake.
  if (found?.kind === 'leader' && found.source === 'status') return undefined;
  if (!nemeses.some(({ restartsAll }) => restartsAll) || declaresStorage(run)) return undefined;
  return async () => {
    const stores = await Promise.all(roster.members.map((node) => servers.mayStoreData?.(node)));
    if (stores.includes(true)) return false;
    run.warnings.push({ code: 'full-restart-untested', text: LIMIT });
    return true;
  };
}

function declaresStorage({ spec, dependencies }: PreparedRun): boolean {
  const deployment = deploymentFor(dependencies.system, spec);
  if (deployment === null) return true;
  // A helper outlives the restart, and may hold the data.
  const { helpers = [], stockServers = [] } = deployment.services;
  if (helpers.length > 0 || stockServers.length > 0) return true;
  return deployment
    .all()
    .some(
      ({ directories, processes }) =>
        directories.length > 0 ||
        processes.some(
          ({ container }) =>
            Object.keys(container?.tmpfs ?? {}).length > 0 ||
            container?.mounts.some(({ isReadOnly, volume }) => !isReadOnly || volume !== undefined),
        ),
    );
}
