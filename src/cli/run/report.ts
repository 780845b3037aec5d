// Prints what a run came to, for people or for programs.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { InputError } from '../../base/errors.ts';
import { expectedError } from '../../base/host/system-error.ts';
import { applyKnown } from '../../campaign/applied-known.ts';
import type { History } from '../../history/types.ts';
import { withKnownLines } from '../../report/gate.ts';
import { type Line, span } from '../../report/line.ts';
import { nextSteps } from '../../report/next-steps.ts';
import { readShownEvents } from '../../report/stored/shown-events.ts';
import { storedRepeat } from '../../report/stored/stored-repeat.ts';
import { writeReport } from '../../report/stored/write-report.ts';
import { terminalReport } from '../../report/terminal/terminal.ts';
import type { RunResults } from '../../results/run.ts';
import { outcomeOfRun } from '../../run/judging/outcome.ts';
import { RunFile } from '../../run/stored/stored-run.ts';
import type { RunOutcome } from '../../run/types.ts';
import { gate } from '../../verdict/gate.ts';
import { merge } from '../../verdict/outcome.ts';
import { type ExitCode, exitCodeOfStatus } from '../exit-codes.ts';
import { type CommandReport, type ReportSettings, reportCommand } from '../gate/report-command.ts';
import type { Output } from '../output.ts';
import { bugsOfRun } from '../registry.ts';
import { shownPath } from '../shown-path.ts';

/** Writes a run's page; a failure is only a note. Passing `results` avoids reading them again. */
export function storeReport(output: Output, directory: string, results?: RunResults): void {
  if (!existsSync(join(directory, RunFile.test))) return;
  tryReport(output, () => writeReport(directory, shownPath(directory), { results }));
}

/** Returns the path that `write` returns, or prints a note and returns null if it fails. */
export function tryReport(output: Output, write: () => string): string | null {
  try {
    return write();
  } catch (thrown) {
    const error = expectedError(thrown);
    if (error === null) throw thrown;
    output.progress([
      span('unknown', 'note  '),
      ` cannot write ${RunFile.report}: ${error.message}`,
    ]);
    return null;
  }
}

/** What a run came to, for programs. */
export function runDocument(
  { spec, results, directory }: RunOutcome,
  config: string | null = null,
) {
  const { verdict } = results;
  const shown = shownPath(directory);
  const repeat = storedRepeat(spec, shown, config);
  const exitCode = exitCodeOfStatus(gate(outcomeOfRun(results)).status);
  return { verdict, exitCode, directory: shown, repeat, spec, results };
}

interface PrintOptions {
  readonly json: boolean;
  readonly verbose: boolean;
  /** The file that defines the system, where the user named it. */
  readonly config?: string | null;
}

/**
 * `readHistory` is called only where the history is part of the report. Returns the run's exit
 * code.
 */
export function printRun(
  output: Output,
  outcome: RunOutcome,
  readHistory: () => History,
  options: PrintOptions,
): ExitCode {
  const document = runDocument(outcome, options.config);
  if (options.json) output.json(document);
  else output.result(runLines(output, document, readHistory, options));
  return document.exitCode;
}

interface FinishedCommand {
  readonly outcome: RunOutcome;
  /** The other seeds that were tried for a planted bug or a finding. */
  readonly others: readonly RunOutcome[];
  readonly durationMs: number;
}

/** Like `printRun`, for a run that has just ended, with its known file and reporters. */
export function reportRun(
  output: Output,
  { outcome, others, durationMs }: FinishedCommand,
  settings: PrintOptions & ReportSettings,
): ExitCode {
  const document = runDocument(outcome, settings.config);
  const { verdict, spec, results, directory, repeat } = document;
  const own = outcomeOfRun(results);
  const all = merge([own, ...others.map((run) => outcomeOfRun(run.results))]);
  const gated = applyKnown({ ...all, limits: own.limits }, settings.reporting);
  const history = (): History => readShownEvents(outcome.directory, results);
  const result: CommandReport = {
    ...{ command: 'run', test: spec, gated, durationMs, document, folder: outcome.directory },
    operations: results.operations.invoked,
    evidenceOf: () => ({ directory, repeat }),
    terminal: () =>
      withKnownLines(runLines(output, document, history, settings), gated, spec.system, verdict),
  };
  return reportCommand(output, result, settings);
}

function runLines(
  output: Output,
  { verdict, directory, repeat, spec, results }: ReturnType<typeof runDocument>,
  readHistory: () => History,
  { verbose, config }: PrintOptions,
): Line[] {
  const bugs = bugsOfRun(spec);
  const history = verdict === 'invalid' ? historyOrNone(output, readHistory) : [];
  const hasPage = existsSync(join(directory, RunFile.report));
  const page = hasPage ? join(directory, RunFile.report) : null;
  const next = nextSteps({ spec, results, directory }, config);
  const reported = { spec, results, directory, page, history, bugs, repeat, next };
  return terminalReport(reported, verbose);
}

/** The verdict is there already: a history that cannot be read any more only makes it shorter. */
function historyOrNone(output: Output, readHistory: () => History): History {
  try {
    return readHistory();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    output.progress([span('unknown', 'note  '), ` ${error.message}`]);
    return [];
  }
}
