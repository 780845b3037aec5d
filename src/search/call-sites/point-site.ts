// Finds the user's code at the fault of a sweep's confirming run.

import type { StepPoint } from '../../faults/vocabulary/point.ts';
import type { Registry } from '../../registry/registry.ts';
import type { CallSite } from '../../run/findings/origin.ts';
import { readStoredRun } from '../../run/stored/stored-run.ts';
import { replaySimulated } from '../replay.ts';
import { CallTrace } from './call-trace.ts';

/** Replays the run. Never rejects, so that nothing in the replay can hide the violation. */
export async function siteOfPoint(
  directory: string,
  point: StepPoint,
  options: { readonly registry: Registry; readonly signal: AbortSignal },
): Promise<CallSite | undefined> {
  try {
    const run = readStoredRun(directory);
    const fault = run.results?.faults.at(-1);
    if (fault === undefined) return undefined;
    const trace = new CallTrace(options.registry);
    const { comparison } = await replaySimulated(run, { ...options, ...trace.listeners });
    return comparison.same ? trace.atPoint(point, fault.injectedAt) : undefined;
  } catch {
    return undefined;
  }
}
