// Runs the trials of `ordeal verify`, with their progress and their directories.

import { existsSync, realpathSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { hostTimestamp } from '../../base/clock.ts';
import { count } from '../../base/text.ts';
import { span } from '../../report/line.ts';
import { createRunDirectory, pointLatest } from '../../run/stored/stored-run.ts';
import type { Runtime } from '../../runtime/types.ts';
import { countOf } from '../../search/trials/count-trial.ts';
import { trialCapacity } from '../../search/trials/run-trials.ts';
import { idOf, keysOf } from '../../verdict/outcome.ts';
import { preparePerform } from '../../verify/perform-trial.ts';
import { repeatFinding } from '../../verify/repeat-finding.ts';
import type { AssessedTrial, Verification } from '../../verify/types.ts';
import { type Standing, showWork } from '../long-work.ts';
import type { VerifyOptions } from '../options/verify.ts';
import type { Output } from '../output.ts';
import { storeReport } from '../run/report.ts';
import { interruptible } from '../signals.ts';
import type { Subject } from './subject.ts';

interface TrialSettings extends Pick<VerifyOptions, 'out' | 'jobs' | 'budget'> {
  readonly runtime: Runtime;
  readonly needed: number;
  readonly measures: boolean;
}

export async function performTrials(
  output: Output,
  { reproduction, registry, original, path }: Subject,
  { out, jobs, budget: budgetMs, runtime, needed, measures }: TrialSettings,
): Promise<Verification> {
  const { spec, finding } = reproduction;
  const perform = await preparePerform(spec, path, {
    ...{ registry, runtime },
    createDirectory: ({ system, seed }) => createRunDirectory(out, system, hostTimestamp(), seed),
  });
  // A passing simulation can be reproduced at any time, and there may be hundreds.
  const isKept = ({ result, outcome }: AssessedTrial): boolean =>
    spec.runtime !== 'sim' || result !== 'passed' || keysOf(outcome).length > 0;
  let done: readonly AssessedTrial[] = [];
  const onTrial = (trial: AssessedTrial, trials: readonly AssessedTrial[]): void => {
    done = trials;
    if (trial.directory && !isKept(trial)) rmSync(trial.directory, { recursive: true });
    if (!measures || trial.result !== 'failed' || countOf(trials, 'failed') > 1) return;
    const text = ` ${idOf(finding)} is still there; measuring its rate, which Ctrl-C skips`;
    output.progress([span('invalid', 'found '), text]);
  };
  const onWarning = (text: string): void => output.progress([span('dim', 'note  '), ` ${text}`]);
  const options = { perform, needed, budgetMs, measures, original, onTrial, onWarning };
  const capacity = trialCapacity(spec, jobs, runtime);
  const parallel = Math.min(needed, capacity.jobsMax ?? capacity.jobs);
  if (jobs === null && parallel > 1)
    onWarning(`running up to ${parallel} trials at once; --jobs changes that`);
  const view = showWork(output, 'verify', () => standingOf(done, needed));
  const verification = await keepingLatest(out, () =>
    interruptible(output, (signal) =>
      repeatFinding(reproduction, { ...options, ...capacity, signal }),
    ),
  ).finally(view.close);
  const failing = done.find(({ result }) => result === 'failed')?.directory;
  if (failing) storeReport(output, failing);
  const trials = done.map((trial) => (isKept(trial) ? trial : { ...trial, directory: null }));
  return { ...verification, trials };
}

function standingOf(trials: readonly AssessedTrial[], needed: number): Standing {
  const [passed, failed] = [countOf(trials, 'passed'), countOf(trials, 'failed')];
  const open = countOf(trials, 'inconclusive');
  const done =
    failed > 0
      ? `${failed} of ${count(passed + failed, 'trial')} failed`
      : `${passed} of ${count(needed, 'trial')} passed`;
  return {
    done: open === 0 ? done : `${done}, ${open} inconclusive`,
    share: failed > 0 ? 0 : passed / needed,
  };
}

/** `verify latest` must name the same finding after the next attempt at a fix. */
async function keepingLatest<T>(out: string, work: () => Promise<T>): Promise<T> {
  const link = join(out, 'latest');
  const latest = existsSync(link) ? realpathSync(link) : null;
  try {
    return await work();
  } finally {
    if (latest !== null) pointLatest(latest);
  }
}
