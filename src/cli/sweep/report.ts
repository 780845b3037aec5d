// Writes the report of a sweep, and prints its result.

import { applyKnown, storeApplied } from '../../campaign/applied-known.ts';
import { SWEEP } from '../../campaign/drafts.ts';
import { resumeCommand, storeResumeArguments } from '../../report/stored/resume-command.ts';
import {
  repeatCommands,
  scenarioPlans,
  writeSweepReport,
} from '../../report/stored/sweep-report.ts';
import { junitSweep } from '../../report/sweep/junit.ts';
import { missingLevelFlags } from '../../report/sweep/words.ts';
import type { TestRequest } from '../../spec/request.ts';
import { settingArguments } from '../../spec/settings.ts';
import { outcomeOfSweep } from '../../sweep/outcome.ts';
import { isResumable } from '../../sweep/stored/resumable.ts';
import type { SweepOutcome, SweepSettings } from '../../sweep/types.ts';
import { idOf } from '../../verdict/outcome.ts';
import type { ExitCode } from '../exit-codes.ts';
import { type CommandReport, reportCommand } from '../gate/report-command.ts';
import type { Output } from '../output.ts';
import { tryReport } from '../run/report.ts';
import { shownPath } from '../shown-path.ts';
import { prepareReporting, type SweepReporting } from './reporting.ts';
import { resultLines } from './result-lines.ts';

interface PrintOptions extends Pick<SweepSettings, 'jobs'> {
  readonly json: boolean;
  readonly verbose: boolean;
  readonly reporting?: SweepReporting;
}

export function printSweep(
  output: Output,
  outcome: SweepOutcome,
  request: TestRequest,
  { json, verbose, jobs, reporting = prepareReporting({}) }: PrintOptions,
): ExitCode {
  const { results } = outcome;
  const { verdict, durationMs, violations, system, runtime, seed } = results;
  const directory = shownPath(outcome.directory);
  const words = resumeArguments(request, jobs, reporting.flags);
  const gate = applyKnown(outcomeOfSweep(results), reporting);
  const path = tryReport(output, () => {
    storeApplied(outcome.directory, reporting);
    storeResumeArguments(outcome.directory, words);
    return writeSweepReport(outcome, directory, gate);
  });
  const repeats = repeatCommands(outcome, directory);
  const plans = scenarioPlans(outcome, directory);
  // A resumed sweep also tries the inconclusive faults again.
  const hasWork = isResumable(results) || results.counts.inconclusive > 0;
  const command = resumeCommand(outcome, directory, words);
  const resume = hasWork ? command : null;
  const levelFlags = missingLevelFlags(results);
  const extend = levelFlags.length === 0 ? null : [command, ...levelFlags].join(' ');
  const page = path === null ? null : shownPath(path);
  const sweep = { results, directory, page, repeats, plans, resume, extend, gate };
  const result: CommandReport = {
    command: 'sweep',
    test: { system, runtime, seed, workload: SWEEP, nemesis: [SWEEP], bugs: request.bugs ?? [] },
    gated: gate,
    durationMs,
    evidenceOf: (cause) => ({
      directory,
      repeat: repeats[violations.findIndex((each) => idOf(each) === cause)] ?? command,
    }),
    folder: outcome.directory,
    document: { verdict, directory, repeats, resume, extend, results },
    terminal: () =>
      resultLines(sweep, outcome.directory, {
        isVerbose: verbose,
        isTerminal: output.isTerminal === true,
      }),
    junit: (startedAt) => junitSweep(sweep, startedAt),
  };
  return reportCommand(output, result, { json, reporting });
}

function resumeArguments(
  request: TestRequest,
  jobs: number | undefined,
  flags: readonly string[],
): readonly string[] {
  const words = settingArguments({
    ...request,
    runtime: undefined,
    seed: undefined,
    out: undefined,
    config: request.config === request.system ? undefined : request.config,
  });
  // A stack that uses something outside its project must not get parallel clusters.
  const limit = jobs === undefined ? [] : ['--jobs', String(jobs)];
  return [request.system, ...words, ...limit, ...flags];
}
