// Writes the report of a sweep, and prints its result.

import { commandLine } from '../../report/repeat-command.ts';
import {
  repeatCommands,
  scenarioPlans,
  writeSweepReport,
} from '../../report/stored/sweep-report.ts';
import { terminalSweep } from '../../report/sweep/terminal.ts';
import { missingLevelFlags } from '../../report/sweep/words.ts';
import type { TestRequest } from '../../spec/request.ts';
import { settingArguments } from '../../spec/settings.ts';
import { isResumable } from '../../sweep/resumable.ts';
import type { SweepOutcome, SweepSettings } from '../../sweep/types.ts';
import { type ExitCode, exitCodeOfVerdict, exitCodes, worstExitCode } from '../exit-codes.ts';
import type { Output } from '../output.ts';
import { tryReport } from '../run/report.ts';
import { shownPath } from '../shown-path.ts';

interface PrintOptions extends Pick<SweepSettings, 'jobs'> {
  readonly json: boolean;
  readonly verbose: boolean;
}

export function printSweep(
  output: Output,
  outcome: SweepOutcome,
  request: TestRequest,
  { json, verbose, jobs }: PrintOptions,
): ExitCode {
  const { results } = outcome;
  const { verdict, ending } = results;
  const directory = shownPath(outcome.directory);
  const path = tryReport(output, () => writeSweepReport(outcome, directory));
  const repeats = repeatCommands(outcome, directory);
  const plans = scenarioPlans(outcome, directory);
  // A resumed sweep also tries the inconclusive faults again.
  const hasWork = isResumable(results) || results.counts.inconclusive > 0;
  const command = resumeCommand(request, directory, jobs);
  const resume = hasWork ? command : null;
  const levelFlags = missingLevelFlags(results);
  const extend = levelFlags.length === 0 ? null : [command, ...levelFlags].join(' ');
  const exitCode = worstExitCode([
    exitCodeOfVerdict(verdict),
    ending === 'interrupted' ? exitCodes.interrupted : exitCodes.valid,
  ]);
  const page = path === null ? null : shownPath(path);
  if (json) output.json({ verdict, exitCode, directory, repeats, resume, extend, results });
  else
    output.result(
      terminalSweep({ results, directory, page, repeats, plans, resume, extend }, verbose),
    );
  return exitCode;
}

function resumeCommand(request: TestRequest, directory: string, jobs: number | undefined): string {
  const words = settingArguments({
    ...request,
    runtime: undefined,
    seed: undefined,
    out: undefined,
    config: request.config === request.system ? undefined : request.config,
  });
  // A stack that uses something outside its project must not get parallel clusters.
  const limit = jobs === undefined ? [] : ['--jobs', String(jobs)];
  return commandLine(['sweep', request.system, ...words, ...limit, '--resume', directory]);
}
