// From the results of a campaign to its reports and its exit code.

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { messageOf, OrdealError } from '../../base/errors.ts';
import { withKnown } from '../../campaign/applied-known.ts';
import { makeBlob } from '../../campaign/blob.ts';
import { SWEEP } from '../../campaign/drafts.ts';
import { failedOnlyInHooks } from '../../campaign/hook-mistake.ts';
import { type CampaignSummary, summarize } from '../../campaign/summary.ts';
import type { CampaignPlan, CellResult, PlannedCell } from '../../campaign/types.ts';
import { terminalCampaign } from '../../report/campaign/terminal.ts';
import { span } from '../../report/line.ts';
import {
  commandLine,
  configArguments,
  huntCommand,
  repeatCommand,
  replayCommand,
  sweepCommand,
} from '../../report/repeat-command.ts';
import { RunFile } from '../../run/stored/stored-run.ts';
import { isSweep } from '../../sweep/stored/find-sweep.ts';
import type { Status } from '../../verdict/status.ts';
import {
  type ExitCode,
  exitCodeOfError,
  exitCodeOfStatus,
  exitCodes,
  worstExitCode,
} from '../exit-codes.ts';
import type { Reporting } from '../gate/prepare.ts';
import { type Reported, report } from '../gate/reporters.ts';
import type { Output } from '../output.ts';
import { shownPath } from '../shown-path.ts';
import { writeStoredReport } from '../stored-report.ts';

export interface CampaignOutcome {
  readonly plan: CampaignPlan;
  /** Those of the shard, or all. */
  readonly cells: readonly PlannedCell[];
  readonly results: readonly CellResult[];
  readonly shard: string | null;
  readonly startedAt: string;
  readonly wallMs: number;
  /** What counts besides the cells: the code of an interruption. */
  readonly codes: readonly ExitCode[];
}

export interface ReportPlaces {
  readonly reporting: Reporting;
  readonly config?: string | null;
  readonly out: string;
  readonly json: boolean;
  /** Where files go that are given no path. */
  readonly folder: string;
  /** Whether failing runs get their reports even without the `html` reporter. */
  readonly runReports?: boolean;
}

/** Prints an error that does not prevent the campaign's report, and returns its exit code. */
export function reportError(output: Output, error: unknown): ExitCode {
  output.progress([span('invalid', 'error:'), ` ${messageOf(error)}`]);
  const hint = error instanceof OrdealError ? error.hint : undefined;
  if (hint !== undefined) output.progress([span('dim', 'hint:'), ` ${hint}`]);
  return exitCodeOfError(error);
}

export function reportCampaign(
  output: Output,
  outcome: CampaignOutcome,
  { reporting, out, json, folder, config = null, runReports = false }: ReportPlaces,
): Reported {
  const { plan, cells, results, shard, startedAt, wallMs, codes } = outcome;
  const isBadInput = failedOnlyInHooks(results);
  const codeOf = (gate: Status): ExitCode =>
    gate === 'harness' && isBadInput ? exitCodes.usage : exitCodeOfStatus(gate);
  const exitCodeOf = (gates: readonly Status[]): ExitCode =>
    worstExitCode([...gates.map(codeOf), ...codes]);
  const summary = summarize({
    plan,
    cells: withKnown(cells, reporting, shard === null ? results : []),
    results,
    shard,
    today: reporting.today,
    startedAt,
    wallMs,
    repeatOf: ({ spec, hunt, sweep, regression }, directory) => {
      if (regression !== undefined)
        return commandLine(['verify', regression.name, ...configArguments(config)]);
      if (sweep !== undefined) return sweepCommand(spec, sweep, config);
      if (hunt === undefined) return repeatCommand(spec, null, config);
      // What a hunt finds is in no command line, but in the run's folder.
      if (directory === null) return huntCommand(spec, hunt, config);
      return replayCommand(spec, shownPath(join(resolve(out), directory)), config);
    },
    exitCodeOf,
  });
  if (runReports || reporting.reporters.some(({ name }) => name === 'html')) {
    writeRunReports(output, summary, out);
  }
  return report(reporting.reporters, json, {
    ...{ output, summary, folder, out, document: summary },
    terminal: () => terminalCampaign(summary, shownPath(resolve(out))),
    blob: () => makeBlob({ plan, shard, startedAt, wallMs, results }),
  });
}

/**
 * The page of every run that somebody will want to look at: what fails, and what cannot be had
 * again. A simulation that passed is linked by its folder; `ordeal report` makes its page.
 */
function writeRunReports(output: Output, { cells, groups }: CampaignSummary, out: string): void {
  const wanted = [
    ...cells.filter(
      ({ gate, runtime, nemesis }) =>
        gate !== 'valid' || runtime !== 'sim' || nemesis.includes(SWEEP),
    ),
    // One hunt can find several failures, and its cell names only the first.
    ...groups
      .filter(({ gate }) => gate !== 'valid')
      .map((each) => ({ ...each, id: each.signature })),
  ];
  for (const { id, directory } of wanted) {
    if (directory === null) continue;
    const path = join(resolve(out), directory);
    // A sweep may have been resumed since its report was written.
    const isCurrent = existsSync(join(path, RunFile.report)) && !isSweep(path);
    if (!existsSync(path) || isCurrent) continue;
    try {
      writeStoredReport(path);
    } catch (error) {
      // A page that cannot be made changes no verdict, and is not passed over in silence.
      output.progress([
        span('unknown', 'note  '),
        ` cannot write the report for ${id}: ${messageOf(error)}`,
      ]);
    }
  }
}
