// Writes the report of a sweep, and prints its result.

import { commandLine } from '../../report/repeat-command.ts';
import { repeatCommands, writeSweepReport } from '../../report/stored/sweep-report.ts';
import { terminalSweep } from '../../report/sweep/terminal.ts';
import type { TestRequest } from '../../spec/request.ts';
import { settingArguments } from '../../spec/settings.ts';
import { isResumable } from '../../sweep/resumable.ts';
import type { SweepOutcome } from '../../sweep/types.ts';
import { type ExitCode, exitCodeOfVerdict, exitCodes, worstExitCode } from '../exit-codes.ts';
import type { Output } from '../output.ts';
import { tryReport } from '../run/report.ts';
import { shownPath } from '../shown-path.ts';

export function printSweep(
  output: Output,
  outcome: SweepOutcome,
  request: TestRequest,
  { json, verbose }: { readonly json: boolean; readonly verbose: boolean },
): ExitCode {
  const { results } = outcome;
  const { verdict, ending } = results;
  const directory = shownPath(outcome.directory);
  const path = tryReport(output, () => writeSweepReport(outcome, directory));
  const repeats = repeatCommands(outcome, directory);
  // A resumed sweep also tries the inconclusive faults again.
  const hasWork = isResumable(results) || results.counts.inconclusive > 0;
  const resume = hasWork ? resumeCommand(request, directory) : null;
  const exitCode = worstExitCode([
    exitCodeOfVerdict(verdict),
    ending === 'interrupted' ? exitCodes.interrupted : exitCodes.valid,
  ]);
  const page = path === null ? null : shownPath(path);
  if (json) output.json({ verdict, exitCode, directory, repeats, resume, results });
  else output.result(terminalSweep({ results, directory, page, repeats, resume }, verbose));
  return exitCode;
}

function resumeCommand(request: TestRequest, directory: string): string {
  const words = settingArguments({
    ...request,
    runtime: undefined,
    seed: undefined,
    out: undefined,
    config: request.config === request.system ? undefined : request.config,
  });
  return commandLine(['sweep', request.system, ...words, '--resume', directory]);
}
