// Writes the report of a sweep, and prints its result.

import { hostWallMs, timestampOf } from '../../base/clock.ts';
import { applyKnown, storeApplied } from '../../campaign/applied-known.ts';
import { commandLine } from '../../report/repeat-command.ts';
import {
  repeatCommands,
  scenarioPlans,
  writeSweepReport,
} from '../../report/stored/sweep-report.ts';
import { junitSweep } from '../../report/sweep/junit.ts';
import { terminalSweep } from '../../report/sweep/terminal.ts';
import { missingLevelFlags } from '../../report/sweep/words.ts';
import type { TestRequest } from '../../spec/request.ts';
import { settingArguments } from '../../spec/settings.ts';
import { outcomeOfSweep } from '../../sweep/outcome.ts';
import { isResumable } from '../../sweep/resumable.ts';
import type { SweepOutcome, SweepSettings } from '../../sweep/types.ts';
import { reportError, today } from '../campaign/report.ts';
import { writeWhole } from '../campaign/reporters.ts';
import { type ExitCode, exitCodeOf, exitCodes, worstExitCode } from '../exit-codes.ts';
import type { Output } from '../output.ts';
import { tryReport } from '../run/report.ts';
import { shownPath } from '../shown-path.ts';
import { prepareReporting, type Reporting } from './reporting.ts';

interface PrintOptions extends Pick<SweepSettings, 'jobs'> {
  readonly json: boolean;
  readonly verbose: boolean;
  readonly reporting?: Reporting;
}

export function printSweep(
  output: Output,
  outcome: SweepOutcome,
  request: TestRequest,
  { json, verbose, jobs, reporting = prepareReporting({}) }: PrintOptions,
): ExitCode {
  const { results } = outcome;
  const { verdict } = results;
  const directory = shownPath(outcome.directory);
  const { file, known, junit, flags } = reporting;
  const applied = { file, known, today: today() };
  const gate = applyKnown(outcomeOfSweep(results), applied);
  const path = tryReport(output, () => {
    storeApplied(outcome.directory, applied);
    return writeSweepReport(outcome, directory, gate);
  });
  const repeats = repeatCommands(outcome, directory);
  const plans = scenarioPlans(outcome, directory);
  // A resumed sweep also tries the inconclusive faults again.
  const hasWork = isResumable(results) || results.counts.inconclusive > 0;
  const command = resumeCommand(request, directory, jobs, flags);
  const resume = hasWork ? command : null;
  const levelFlags = missingLevelFlags(results);
  const extend = levelFlags.length === 0 ? null : [command, ...levelFlags].join(' ');
  const exitCode = worstExitCode([
    exitCodeOf(gate),
    junit === undefined
      ? exitCodes.valid
      : writeJunit(output, junit, { results, directory, repeats, gate }),
  ]);
  const page = path === null ? null : shownPath(path);
  if (json) output.json({ verdict, exitCode, directory, repeats, resume, extend, gate, results });
  else
    output.result(
      terminalSweep({ results, directory, page, repeats, plans, resume, extend, gate }, verbose),
    );
  return exitCode;
}

/** A failure to write does not prevent the printed result. */
function writeJunit(
  output: Output,
  path: string,
  sweep: Parameters<typeof junitSweep>[0],
): ExitCode {
  try {
    writeWhole(path, junitSweep(sweep, timestampOf(hostWallMs() - sweep.results.durationMs)));
    return exitCodes.valid;
  } catch (error) {
    return reportError(output, error);
  }
}

function resumeCommand(
  request: TestRequest,
  directory: string,
  jobs: number | undefined,
  flags: readonly string[],
): string {
  const words = settingArguments({
    ...request,
    runtime: undefined,
    seed: undefined,
    out: undefined,
    config: request.config === request.system ? undefined : request.config,
  });
  // A stack that uses something outside its project must not get parallel clusters.
  const limit = jobs === undefined ? [] : ['--jobs', String(jobs)];
  return commandLine([
    'sweep',
    request.system,
    ...words,
    ...limit,
    ...flags,
    '--resume',
    directory,
  ]);
}
