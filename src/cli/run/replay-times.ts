// `ordeal replay RUN --times N` repeats a run of containers or processes, and reports how often it
// fails, and how often with the same signature.

import type { Verdict } from '../../../checkers/checker.ts';
import { otherBuildOf } from '../../base/build.ts';
import { intervalOf, intervalText, type Proportion } from '../../base/proportion.ts';
import { count } from '../../base/text.ts';
import { type Line, span } from '../../report/line.ts';
import { findingsOfRun, idsOfRun } from '../../run/findings/findings.ts';
import { signatureOf, violationsOf } from '../../run/findings/signature.ts';
import type { StoredRun } from '../../run/stored/stored-run.ts';
import { countTrial, rateOfTrials } from '../../search/trials/count-trial.ts';
import { recordOrWarn } from '../../search/trials/recurrence.ts';
import { type Perform, runTrials, type Trial, trialJobs } from '../../search/trials/run-trials.ts';
import { codedText } from '../../verdict/coded-text.ts';
import { idOf, mergeFindings } from '../../verdict/outcome.ts';
import { type ExitCode, exitCodeOfStatus, exitCodes, worstExitCode } from '../exit-codes.ts';
import type { Output } from '../output.ts';
import { shownPath } from '../shown-path.ts';
import { interruptible } from '../signals.ts';
import type { Again } from './again.ts';
import { storeReport } from './report.ts';
import { startRunView } from './view.ts';

interface TimesOptions {
  readonly times: number;
  readonly jobs: number;
  readonly messages: boolean;
  readonly json: boolean;
}

interface Repetition {
  readonly verdict: Verdict | 'harness';
  readonly signatures: readonly string[];
  readonly ids: readonly string[];
  /** Why it is inconclusive. */
  readonly reason: string | null;
  /** Null if the run could not be completed. */
  readonly directory: string | null;
}

/** After an interruption, it reports the runs so far. */
export async function replayTimes(
  output: Output,
  run: StoredRun,
  again: Again,
  { times, jobs: requestedJobs, messages, json }: TimesOptions,
): Promise<ExitCode> {
  const runs: Repetition[] = [];
  const jobs = trialJobs(again.spec, requestedJobs);
  const perform: Perform = (spec, { observer, signal }) => {
    // A terminal has room for the live view of one run.
    const view = jobs === 1 ? startRunView(output, spec) : null;
    const options = { observer: view?.observer ?? observer, signal, keepMessages: messages };
    return again.perform(spec, options).finally(view?.close);
  };
  const onTrial = (trial: Trial): void => {
    if (trial.directory !== undefined) storeReport(output, trial.directory);
    const ended = repetitionOf(trial);
    runs.push(ended);
    output.progress([span('dim', `${runs.length} of ${times}`), '  ', ...runLine(ended)]);
  };
  const onWarning = (text: string): void => output.progress([span('dim', 'note  '), ` ${text}`]);
  const trials = await interruptible(output, (signal) =>
    runTrials(again.spec, { perform, jobs, times, signal, onTrial, onWarning }),
  );
  const isWhole = runs.length === times;
  // An interrupted run has a result only if it failed, which would inflate the rate.
  if (isWhole) recordRates(run, trials, onWarning);
  const exitCode = worstExitCode([
    ...runs.map(({ verdict }) => exitCodeOfStatus(verdict)),
    ...(isWhole ? [] : [exitCodes.interrupted]),
  ]);
  const signature = run.results === null ? null : signatureOf(run.results);
  const failed = {
    hits: runs.filter(({ verdict }) => verdict === 'invalid').length,
    // A run that could not be completed says nothing about the rate.
    of: runs.filter(({ verdict }) => verdict !== 'harness').length,
  };
  const same = runs.filter(({ signatures }) => signatures.includes(signature ?? '')).length;
  if (json) {
    const counts = { times, failed: failed.hits, interval: intervalOf(failed), same };
    const replayOf = shownPath(run.directory);
    const otherBuild = otherBuildOf(run.test);
    output.json({ exitCode, exact: false, replayOf, otherBuild, signature, ...counts, runs });
    return exitCode;
  }
  const worst = runs.find(({ verdict }) => exitCodeOfStatus(verdict) === exitCode)?.verdict;
  output.result([
    [verdictSpan(worst ?? 'unknown'), '  ', ...howOften(failed, same, signature)],
    ...(isWhole ? [] : [[`  interrupted after ${runs.length} of ${count(times, 'run')}`]]),
    ...runs.map((each): Line => ['  ', ...runLine(each)]),
  ]);
  return exitCode;
}

function repetitionOf(trial: Trial): Repetition {
  if (trial.error !== undefined) {
    const reason = trial.error.message;
    return { verdict: 'harness', signatures: [], ids: [], reason, directory: null };
  }
  const { results, directory } = trial;
  const { verdict, doubts } = results;
  const signatures = violationsOf(results).map((violation) => violation.signature);
  const reason = verdict === 'unknown' && doubts[0] ? codedText(doubts[0]) : null;
  return { verdict, signatures, ids: idsOfRun(results), reason, directory: shownPath(directory) };
}

/** Only for the findings that recurred, because the others may have been fixed since. */
function recordRates(run: StoredRun, trials: readonly Trial[], warn: (text: string) => void): void {
  const runs = trials.flatMap(({ results }) => results ?? []);
  const findings = mergeFindings(runs.flatMap(findingsOfRun));
  for (const finding of findings) {
    const rate = rateOfTrials(runs.map((results) => countTrial(results, finding, findings)));
    recordOrWarn(run.directory, { id: idOf(finding), source: 'replay', ...rate }, warn);
  }
}

/** `7 of 10 runs failed (95 %: 40–89 %), 6 with the same signature: …`. */
function howOften(failed: Proportion, same: number, signature: string | null): Line {
  const how = `${failed.hits} of ${count(failed.of, 'run')} failed`;
  const before =
    signature === null
      ? '; the stored run did not fail'
      : `, ${same} with the same signature: ${signature}`;
  return [how, span('dim', ` ${intervalText(failed)}`), before];
}

function runLine({ verdict, signatures, reason, directory }: Repetition): Line {
  const words = [signatures.join(', '), reason, directory].filter((text) => text);
  return [verdictSpan(verdict), `  ${words.join('  ')}`];
}

function verdictSpan(verdict: Repetition['verdict']): Line[number] {
  return span(verdict === 'harness' ? 'invalid' : verdict, verdict.padEnd(7));
}
