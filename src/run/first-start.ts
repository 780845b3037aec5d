// Performs only the first start of a system, without faults or setup, and saves its volumes.

import { deploymentFor } from '../registry/node-kind.ts';
import type { VolumeSnapshot } from '../runtime/abilities/snapshots.ts';
import type { System } from '../system/system.ts';
import type { RunDependencies } from './dependencies.ts';
import { withRedaction } from './run.ts';
import { performRun } from './stages/perform.ts';
import { prepareRun } from './stages/prepare.ts';
import { awaitStart } from './stages/readiness.ts';
import type { RunSpec } from './types.ts';

export type Snapshot = VolumeSnapshot;

/** Whether a system has volumes that another cluster could use, as far as its definition shows. */
export function hasPortableVolumes(system: System, spec: RunSpec): boolean {
  const deployment = deploymentFor(system, spec);
  if (deployment === null) return false;
  const members = deployment.all();
  // A server that is configured with addresses may store them in any form.
  const settings = JSON.stringify(members);
  if (members.some(({ id }) => settings.includes(deployment.plannedAddress(id)))) return false;
  // The image of a stock server usually declares a volume.
  if ((deployment.services.stockServers ?? []).length > 0) return true;
  return members.some(
    ({ directories, processes }) =>
      directories.length > 0 ||
      processes
        .flatMap(({ container }) => container?.mounts ?? [])
        .some(({ isReadOnly, path }) => !isReadOnly && path === undefined),
  );
}

/** Rejects like `runTest` if the system does not start. */
export function saveFirstStart(
  { exploration: _exploration, ...requested }: RunSpec,
  dependencies: RunDependencies,
): Promise<Snapshot | null> {
  const spec: RunSpec = { ...requested, plan: [] };
  return withRedaction(spec, dependencies, async (redacting) => {
    const run = await prepareRun(spec, { ...redacting, system: beforeSetup(redacting.system) });
    let snapshot = null as Snapshot | null;
    try {
      await performRun(run, async (_, live) => {
        if (!(await awaitStart(run, live))) return;
        // Only a run can report these, so it must see the first start itself.
        if (run.panics?.result() != null || run.assertions.addTo(null) !== null) return;
        snapshot = (await live.cluster.snapshots?.take()) ?? null;
      });
      dependencies.signal.throwIfAborted();
      return snapshot;
    } catch (error) {
      await snapshot?.remove();
      throw error;
    }
  });
}

/** A system may become ready only through its setup, which begins when all nodes are up. */
function beforeSetup({ setup, ...system }: System): System {
  if (setup === undefined) return system;
  return { ...system, isReady: (statuses) => ![...statuses.values()].includes(null) };
}
