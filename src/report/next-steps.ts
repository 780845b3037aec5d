// The commands that a failed run suggests.

import type { RunOutcome } from '../run/types.ts';
import type { NextStep } from './next-step.ts';
import { commandLine, configArguments, needsPrefix } from './repeat-command.ts';

const STEPS = { Shrink: 'shrink', Verify: 'verify' };

export function nextSteps(
  { spec, results, directory }: RunOutcome,
  config: string | null = null,
): readonly NextStep[] {
  // An exploring run of a sweep has no plan of faults.
  if (results.verdict !== 'invalid' || spec.exploration !== undefined) return [];
  return Object.entries(STEPS).map(([label, name]) => ({
    label,
    command: needsPrefix(spec) + commandLine([name, directory, ...configArguments(config)]),
  }));
}
