// Performs a stack's first start once, so that later runs can start from a snapshot of its volumes.

import { packageVersion } from '../base/package-root.ts';
import { hasPortableVolumes, type Snapshot, saveFirstStart } from '../run/first-start.ts';
import { type Execution, failedExecution } from './execute.ts';
import { idleWorkload } from './idle-workload.ts';

export type { Snapshot };

type Stack = Pick<Execution, 'chosen' | 'planned' | 'runtime'>;

/** Starts nothing, and makes no request to the engine. */
export function canSnapshot({ chosen, planned, runtime }: Stack): boolean {
  return runtime.name === 'docker' && hasPortableVolumes(chosen.system, planned.spec);
}

/**
 * Returns null if the volumes cannot replace a first start. `directory` must exist, and gets the
 * logs. Rejects like `executeRun`.
 */
export async function prepareSnapshot({
  chosen: { system, workload },
  planned,
  runtime,
  signal,
  directory,
}: Stack & Pick<Execution, 'signal' | 'directory'>): Promise<Snapshot | null> {
  try {
    return await saveFirstStart(planned.spec, {
      ...{ runtime, system, signal, directory },
      workload: idleWorkload({ system, workload }),
      nemeses: [],
      observer: {},
      readMetrics: false,
      version: packageVersion(),
    });
  } catch (error) {
    throw failedExecution(error, { directory, signal });
  }
}
