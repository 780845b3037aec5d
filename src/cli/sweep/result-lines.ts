// Chooses between the summary and the full result of a sweep, and adds the commands that follow it.

import { join } from 'node:path';
import type { Line } from '../../report/line.ts';
import type { NextStep } from '../../report/next-step.ts';
import { commandLine, configArguments, needsPrefix } from '../../report/repeat-command.ts';
import { ifReadable } from '../../report/stored/if-readable.ts';
import { readRunDetails } from '../../report/stored/sweep-details.ts';
import { fitsOneScreen, sweepScreen } from '../../report/sweep/screen/screen.ts';
import { newViolations, type Violation } from '../../report/sweep/screen/violations.ts';
import { terminalSweep } from '../../report/sweep/terminal.ts';
import type { PrintedSweep } from '../../report/sweep/words.ts';
import { DEFAULT_RUNS_DIRECTORY } from '../../run/runs-directory.ts';
import { readStoredTest } from '../../run/stored-run.ts';
import { findSweep } from '../../sweep/find-sweep.ts';
import { idOf } from '../../verdict/outcome.ts';

export function resultLines(sweep: PrintedSweep, directory: string, isVerbose: boolean): Line[] {
  const { results } = sweep;
  if (!fitsOneScreen(results)) return terminalSweep(sweep, isVerbose);
  const violations = newViolations(sweep);
  const details = readRunDetails({ results, directory }, violations);
  const steps = stepsOf(sweep, directory, violations[0]);
  return isVerbose
    ? terminalSweep(sweep, true, { evidence: details.evidence, steps })
    : sweepScreen(sweep, details, steps);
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
  const test = ifReadable(() =>
    readStoredTest(join(directory, ('run' in worst ? worst : first).run)),
  );
  if (test === null) return [open];
  const words = [
    // After `shrink`, `latest` is a run that may lack this id.
    ...(worst === first ? [name] : [sweep.directory, '--id', idOf(worst)]),
    ...configArguments(test.source?.config ?? null),
  ];
  const command = (verb: string): string => needsPrefix(test.spec) + commandLine([verb, ...words]);
  return [
    open,
    { label: 'Shrink', command: command('shrink') },
    { label: 'Verify', command: command('verify') },
  ];
}
