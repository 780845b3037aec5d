// `ordeal replay RUN --times N`: a run of containers or processes, repeated to see how often it
// fails, and how often in the same way.

import type { Verdict } from '../../../checkers/checker.ts';
import { otherBuildOf } from '../../base/build.ts';
import { intervalOf, intervalText, type Proportion } from '../../base/proportion.ts';
import { expectedError } from '../../base/system-error.ts';
import { count } from '../../base/text.ts';
import { type Line, span } from '../../report/line.ts';
import { signatureOf, violationsOf } from '../../run/signature.ts';
import type { StoredRun } from '../../run/stored-run.ts';
import { type ExitCode, exitCodeOfStatus, exitCodes, worstExitCode } from '../exit-codes.ts';
import type { Output } from '../output.ts';
import { shownPath } from '../shown-path.ts';
import { interruptible } from '../signals.ts';
import type { Again } from './again.ts';
import { storeReport } from './report.ts';
import { startRunView } from './view.ts';

interface TimesOptions {
  readonly times: number;
  readonly messages: boolean;
  readonly json: boolean;
}

/** What one of the runs came to. */
interface Repetition {
  readonly verdict: Verdict | 'harness';
  /** All the ways in which it failed. */
  readonly signatures: readonly string[];
  /** Where it shows nothing, why. */
  readonly reason: string | null;
  /** As it is shown; null where the run could not be made. */
  readonly directory: string | null;
}

/** Ends early only where it is interrupted, and then tells of the runs that there are. */
export async function replayTimes(
  output: Output,
  run: StoredRun,
  again: Again,
  { times, messages, json }: TimesOptions,
): Promise<ExitCode> {
  const runs: Repetition[] = [];
  await interruptible(output, async (signal) => {
    while (runs.length < times && !signal.aborted) {
      const ended = await repeat(output, again, signal, messages);
      if (ended === null) break;
      runs.push(ended);
      output.progress([span('dim', `${runs.length} of ${times}`), '  ', ...runLine(ended)]);
    }
  });
  const isWhole = runs.length === times;
  const exitCode = worstExitCode([
    ...runs.map(({ verdict }) => exitCodeOfStatus(verdict)),
    ...(isWhole ? [] : [exitCodes.interrupted]),
  ]);
  const signature = run.results === null ? null : signatureOf(run.results);
  const failed = {
    hits: runs.filter(({ verdict }) => verdict === 'invalid').length,
    // What could not be run says nothing of how often it fails.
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

/** Null where it was interrupted. */
async function repeat(
  output: Output,
  again: Again,
  signal: AbortSignal,
  keepMessages: boolean,
): Promise<Repetition | null> {
  const view = startRunView(output, again.spec);
  try {
    const { observer } = view;
    const { results, directory } = await again.perform(again.spec, {
      observer,
      signal,
      keepMessages,
    });
    storeReport(output, directory);
    const { verdict, doubts } = results;
    const signatures = violationsOf(results).map((violation) => violation.signature);
    const reason = verdict === 'unknown' ? (doubts[0]?.text ?? null) : null;
    return { verdict, signatures, reason, directory: shownPath(directory) };
  } catch (thrown) {
    if (signal.aborted) return null;
    const error = expectedError(thrown);
    if (error === null) throw thrown;
    return { verdict: 'harness', signatures: [], reason: error.message, directory: null };
  } finally {
    view.close();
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
