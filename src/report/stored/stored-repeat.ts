// The command that reproduces a stored run.

import { join } from 'node:path';
import { RunFile } from '../../run/stored/stored-run.ts';
import type { RunSpec } from '../../run/types.ts';
import { repeatCommand, replayCommand } from '../repeat-command.ts';

/** It uses the run's copy of the plan, because the original file may change. */
export function storedRepeat(spec: RunSpec, directory: string, config?: string | null): string {
  // No flag of `ordeal run` expresses a sweep's exploring run, or the settings that its churn samples.
  if (spec.exploration !== undefined || hasSampledSettings(spec))
    return replayCommand(spec, directory, config ?? null);
  return repeatCommand(spec, join(directory, RunFile.plan), config);
}

function hasSampledSettings({ profile, shape = {} }: RunSpec): boolean {
  if (profile === 'swarm') return false;
  const { writeOnce: _writeOnce, txnLengthMax: _txnLengthMax, ...sampled } = shape;
  return profile !== null || Object.keys(sampled).length > 0;
}
