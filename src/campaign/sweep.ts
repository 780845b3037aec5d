// A sweep as a cell of a campaign.

import { InterruptedError } from '../base/errors.ts';
import type { Registry } from '../registry/registry.ts';
import type { Runtime } from '../runtime/types.ts';
import { chooseParts } from '../spec/choose-parts.ts';
import { isSweep } from '../sweep/find-sweep.ts';
import { runSweep } from '../sweep/sweep.ts';
import { endOfError, endOfSweep } from './run-end.ts';
import type { RunEnd, Sweep } from './types.ts';

export interface SweepContext {
  readonly registry: Registry;
  readonly runtime: Runtime;
  /** If it already holds a sweep, that sweep is resumed. */
  readonly directory: string;
  readonly signal: AbortSignal;
}

/** An interrupted sweep also has a result, so that its violations reach the gate. */
export async function sweepCell(
  { timeMs, points, levels, request }: Sweep,
  { registry, runtime, directory, signal }: SweepContext,
): Promise<RunEnd> {
  const resume = isSweep(directory) ? directory : undefined;
  // The campaign decides how many clusters run at once.
  const settings = { timeLimitMs: timeMs, points, levels, resume, jobs: 1 };
  try {
    signal.throwIfAborted();
    const chosen = chooseParts(request, registry);
    const { results } = await runSweep({ chosen, runtime, settings, signal, directory });
    return endOfSweep(results);
  } catch (error) {
    if (signal.aborted) throw new InterruptedError({ message: 'interrupted', cause: error });
    return endOfError(error);
  }
}
