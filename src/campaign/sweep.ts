// A sweep as a cell of a campaign.

import { InterruptedError } from '../base/errors.ts';
import type { Registry } from '../registry/registry.ts';
import type { Runtime } from '../runtime/types.ts';
import type { SoftwareOptions } from '../software/types.ts';
import { chooseParts } from '../spec/choose-parts.ts';
import { wantsEvents } from '../sweep/choose-kinds.ts';
import { isSweep } from '../sweep/stored/find-sweep.ts';
import { runSweep } from '../sweep/sweep.ts';
import type { Policy } from '../verdict/gate.ts';
import { endOfError, endOfSweep } from './run-end.ts';
import type { PlannedCell, RunEnd, Sweep } from './types.ts';

export interface SweepContext extends SoftwareOptions {
  readonly registry: Registry;
  readonly runtime: Runtime;
  /** If it already holds a sweep, that sweep is resumed, unless the software has changed. */
  readonly directory: string;
  readonly signal: AbortSignal;
  readonly policy?: Policy | undefined;
  /** Parallel clusters. Default: as in `ordeal sweep`. */
  readonly jobs?: number | undefined;
}

export interface ClusterLimit {
  /** Null if the user has set no limit. */
  readonly clusterJobs: number | null;
  /** The number of cells that need real clusters. */
  readonly clusterCells: number;
}

/** Scenarios mostly wait for elections, and would take half an hour on one cluster at a time. */
export function sweepJobs(
  { spec, sweep }: Required<Pick<PlannedCell, 'spec' | 'sweep'>>,
  { clusterJobs, clusterCells }: ClusterLimit,
  registry: Registry,
): SweepContext['jobs'] {
  if (!wantsEvents(chooseParts(sweep.request, registry), spec, sweep)) return 1;
  return clusterJobs === null ? undefined : Math.max(1, Math.floor(clusterJobs / clusterCells));
}

/** An interrupted sweep also has a result, so that its violations reach the gate. */
export async function sweepCell(
  { timeMs, points, levels, request }: Sweep,
  { registry, runtime, directory, signal, jobs, policy, ignoredFiles, acceptChanges }: SweepContext,
): Promise<RunEnd> {
  const resume = isSweep(directory) ? directory : undefined;
  const settings = { timeLimitMs: timeMs, points, levels, resume, jobs, acceptChanges };
  try {
    signal.throwIfAborted();
    const chosen = chooseParts(request, registry);
    const sweep = { chosen, runtime, settings, signal, directory, ignoredFiles, isCell: true };
    const { results } = await runSweep({ ...sweep, policy });
    return endOfSweep(results);
  } catch (error) {
    if (signal.aborted) throw new InterruptedError({ message: 'interrupted', cause: error });
    return endOfError(error);
  }
}
