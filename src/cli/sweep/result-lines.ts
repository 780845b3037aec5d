// Chooses between the summary and the full result of a sweep, and adds the commands that follow it.

import { join } from 'node:path';
import type { Line } from '../../report/line.ts';
import type { NextStep } from '../../report/next-step.ts';
import {
  commandLine,
  configArguments,
  needsPrefix,
  replayCommand,
} from '../../report/repeat-command.ts';
import { ifReadable } from '../../report/stored/if-readable.ts';
import { readRunDetails } from '../../report/stored/sweep-details.ts';
import { isOfApplication } from '../../report/sweep/screen/application.ts';
import { foldForLog } from '../../report/sweep/screen/long-text.ts';
import { sweepScreen } from '../../report/sweep/screen/screen.ts';
import { newViolations, type Violation } from '../../report/sweep/screen/violations.ts';
import { terminalSweep } from '../../report/sweep/terminal.ts';
import type { PrintedSweep } from '../../report/sweep/words.ts';
import { DEFAULT_RUNS_DIRECTORY } from '../../run/stored/runs-directory.ts';
import { readStoredTest } from '../../run/stored/stored-run.ts';
import { findSweep } from '../../sweep/stored/find-sweep.ts';
import { idOf } from '../../verdict/outcome.ts';

export function resultLines(
  sweep: PrintedSweep,
  directory: string,
  { isVerbose, isTerminal }: { readonly isVerbose: boolean; readonly isTerminal: boolean },
): Line[] {
  const { results } = sweep;
  const violations = newViolations(sweep);
  const details = readRunDetails({ results, directory }, violations);
  const steps = stepsOf(sweep, directory, violations[0]);
  if (isVerbose) return terminalSweep(sweep, { evidence: details.evidence, steps });
  const lines = sweepScreen(sweep, details, steps);
  return isTerminal || !isOfApplication(results) ? lines : lines.flatMap(foldForLog);
}

function stepsOf(
  sweep: PrintedSweep,
  directory: string,
  worst: Violation | undefined,
): readonly NextStep[] {
  const latest = findSweep(DEFAULT_RUNS_DIRECTORY, 'latest');
  const isLatest = latest !== null && latest === findSweep(DEFAULT_RUNS_DIRECTORY, directory);
  const name = isLatest ? 'latest' : sweep.directory;
  const open = { label: 'Open', command: commandLine(['open', name]) };
  const [first] = sweep.results.violations;
  if (worst === undefined || first === undefined) return [open];
  const { run } = 'run' in worst ? worst : first;
  const test = ifReadable(() => readStoredTest(join(directory, run)));
  if (test === null) return [open];
  const config = test.source?.config ?? null;
  const words = [
    // After `shrink`, `latest` is a run that may lack this id.
    ...(worst === first ? [name] : [sweep.directory, '--id', idOf(worst)]),
    ...configArguments(config),
  ];
  const command = (verb: string): string => needsPrefix(test.spec) + commandLine([verb, ...words]);
  return [
    open,
    // The sweep of an application has already reduced its finding to one step.
    isOfApplication(sweep.results)
      ? { label: 'Replay', command: replayCommand(test.spec, join(sweep.directory, run), config) }
      : { label: 'Shrink', command: command('shrink') },
    { label: 'Verify', command: command('verify') },
  ];
}
