// Recognises a cluster that keeps its data only in memory, and so cannot survive a restart of all
// nodes. Any sign that it is meant to be durable keeps that restart in the plan.

import { deploymentFor } from '../../registry/node-kind.ts';
import { inMemoryGap, isInMemoryGap, lateDataFile } from '../../verdict/untested/storage.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { PreparedRun } from './prepare.ts';

/**
 * Returns a check that adds the run's limit if it resolves to true. Call that after the nodes have
 * served writes. Undefined if the config already rules such a cluster out.
 */
export function inMemoryCheck(
  run: PreparedRun,
  live: LiveRun,
): (() => Promise<boolean>) | undefined {
  const { system, nemeses } = run.dependencies;
  const { servers } = live.cluster;
  const { found } = live.topology;
  if (servers?.mayStoreData === undefined || system.recovery?.isApplication) return undefined;
  // This usually means consensus, which needs a durable log, so a missing directory is a mistake.
  if (found?.kind === 'leader' && found.source === 'status') return undefined;
  if (!nemeses.some(({ restartsAll }) => restartsAll) || declaresStorage(run)) return undefined;
  return async () => {
    if (await mayStoreData(live)) return false;
    run.warnings.push(inMemoryGap(system.dataRemedy?.([])));
    return true;
  };
}

/** A node may write its first file late, such as a periodic snapshot. Call it while all are up. */
export async function confirmInMemory(run: PreparedRun, live: LiveRun): Promise<void> {
  const limit = run.warnings.find(isInMemoryGap);
  if (limit === undefined || !(await mayStoreData(live))) return;
  run.warnings.splice(run.warnings.indexOf(limit), 1);
  run.doubts.push(lateDataFile(run.dependencies.system.dataRemedy?.([])));
}

async function mayStoreData({ cluster: { servers }, roster }: LiveRun): Promise<boolean> {
  const stores = await Promise.all(roster.members.map((node) => servers?.mayStoreData?.(node)));
  return stores.includes(true);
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
