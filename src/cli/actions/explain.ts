// What `ordeal explain RUN` does: what broke, when and why, in the terminal; and of a simulated run
// also where that comes from, which takes a while when it is asked for the first time.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { InputError } from '../../base/errors.ts';
import { accountOf, explainedFindings } from '../../report/failure/account.ts';
import { diagnosedFindings, unclassifiedOf } from '../../report/failure/diagnoses.ts';
import { logsOfRequests } from '../../report/failure/request-logs.ts';
import { nextSteps } from '../../report/next-steps.ts';
import { isLongRun } from '../../report/stored/long-run.ts';
import { readMovedMetrics } from '../../report/stored/moved-metrics.ts';
import { readRequestLogs } from '../../report/stored/node-lines.ts';
import { readWitnessContext } from '../../report/stored/read-witness.ts';
import { readShownEvents } from '../../report/stored/shown-events.ts';
import { placeLines } from '../../report/terminal/terminal.ts';
import { accountLines, movedLines, originLines } from '../../report/terminal/terminal-explain.ts';
import type { Origin } from '../../run/findings/origin.ts';
import { signatureOf } from '../../run/findings/signature.ts';
import { findRun, RunFile, readStoredRun, requireHistory } from '../../run/stored/stored-run.ts';
import type { CommandContext } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import type { ExplainOptions } from '../options/explain.ts';
import type { Output } from '../output.ts';
import { bugsOfRun } from '../registry.ts';
import { findOrigin } from '../run/find-origin.ts';
import { runDocument, storeReport } from '../run/report.ts';
import { shownPath } from '../shown-path.ts';
import { interruptible } from '../signals.ts';

export async function run(
  { output }: CommandContext,
  [name = '']: readonly string[],
  options: ExplainOptions,
): Promise<ExitCode> {
  const directory = findRun(options.out, name);
  const { test, results } = readStoredRun(directory);
  if (results === null) {
    requireHistory(directory);
    throw new InputError({
      message: `${shownPath(directory)} has no verdict`,
      hint: 'the run is in progress or was interrupted; use ordeal check on its partial history',
    });
  }
  const config = options.config ?? test.source?.config;
  const document = runDocument({ spec: test.spec, results, directory }, config);
  const { spec, directory: shown, repeat } = document;
  const history = readShownEvents(directory, results);
  const path = join(directory, RunFile.report);
  const page = existsSync(path) ? shownPath(path) : null;
  const bugs = bugsOfRun(spec);
  const next = nextSteps(document, config);
  const reported = { spec, results, directory: shown, page, history, bugs, repeat, next };
  const witness = readWitnessContext(directory, results, history);
  const logs = readRequestLogs(directory, results);
  if (!options.json) {
    const moved = readMovedMetrics(directory, history, results);
    output.result([...accountLines(reported, logs, witness), ...movedLines(moved)]);
  }
  const signature = signatureOf(results);
  const found = signature === null ? null : await originOf(output, directory, signature, options);
  // The page of a long run takes a pass over its history, and may show a time that the user chose.
  const updatesPage = found !== null && !('unless' in found && isLongRun(directory));
  if (updatesPage && page !== null) storeReport(output, directory, results);
  if (options.json) {
    const accounts = explainedFindings(results).map((finding) => ({
      ...accountOf(finding, results, history),
      logs: logsOfRequests(finding.anomaly, logs),
    }));
    const origin = found === null || 'unless' in found ? null : found;
    const diagnoses = diagnosedFindings(results).map(({ diagnosis }) => diagnosis);
    output.json({
      ...document,
      diagnoses,
      unclassified: unclassifiedOf(results),
      witness,
      account: accounts[0] ?? null,
      accounts,
      origin,
    });
  } else {
    // Only a simulation can be branched. For a real run, `shrink` finds the necessary faults.
    const lines =
      found === null || spec.runtime !== 'sim' ? [] : originLines(found, results.faults);
    output.result([...lines, ...placeLines(reported)]);
  }
  return signature !== null && found === null ? exitCodes.interrupted : document.exitCode;
}

/** Null where it was interrupted; `unless` says why nothing was found out. */
function originOf(
  output: Output,
  directory: string,
  signature: string,
  options: ExplainOptions,
): Promise<Origin | { readonly unless: string } | null> {
  return interruptible(
    output,
    async (signal) => {
      try {
        return await findOrigin(output, directory, signature, { ...options, signal });
      } catch (error) {
        if (!(error instanceof InputError)) throw error;
        return { unless: error.message };
      }
    },
    { doing: 'skipping the search for the origin of the failure' },
  );
}
