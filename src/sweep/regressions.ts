// Runs the project's regression tests at the start of a sweep.

import { basename } from 'node:path';
import { canonicalJson, type Json } from '../base/json.ts';
import { createNewFolder } from '../base/new-folder.ts';
import { shortHash } from '../base/short-hash.ts';
import { count } from '../base/text.ts';
import type { RunResults } from '../results/run.ts';
import { pointLatest, readStoredRun } from '../run/stored/stored-run.ts';
import { sweepGap } from '../verdict/assess/gaps.ts';
import type { SweepGap } from '../verdict/assess/types.ts';
import { excludedRegressions } from '../verdict/untested/regressions.ts';
import { type FoundRegressions, findRegressions } from '../verify/find-regressions.ts';
import { runRegression } from '../verify/run-regression.ts';
import type { AssessedTrial, Regression } from '../verify/types.ts';
import { RECORDED_CONFIG } from './recorded-files.ts';
import type { SweepRequest } from './request.ts';
import type { SweepState } from './state.ts';

/** Throws an `InputError` if a file is broken or outdated. */
export function regressionsOfSweep({ chosen, runtime, isCell }: SweepRequest): FoundRegressions {
  const { registry, system, options, request } = chosen;
  const isRecorded = basename(registry.config?.path ?? '') === RECORDED_CONFIG;
  if (isCell) return { regressions: [], skipped: [] };
  const { image, binary, bugs = [] } = request;
  const target = { system: system.name, runtime: runtime.name, options, image, binary, bugs };
  const obstacle = isRecorded ? 'a recorded sweep has other actions than your config' : undefined;
  return findRegressions(registry, [target], obstacle);
}

export async function runRegressions(
  state: SweepState,
  { regressions, skipped }: FoundRegressions,
): Promise<void> {
  const { only = [], shard = { index: 1, count: 1 } } = state.sweep.selection;
  for (const limit of skipped) state.warnings.add(limit);
  const excluded = excludedRegressions(only, regressions.length);
  if (excluded !== null) return state.warnings.add(excluded);
  for (const regression of regressions) {
    // By name, so that a new test does not move the others to another shard before a resume.
    const share = Number.parseInt(shortHash(regression.name).slice(0, 6), 16) % shard.count;
    if (share === shard.index - 1) await runOne(state, regression);
  }
}

async function runOne(state: SweepState, regression: Regression): Promise<void> {
  const { chosen, directory } = state.sweep;
  const { runtime } = state.software;
  const { name, trials: needed } = regression;
  const digest = shortHash(canonicalJson({ ...regression, measurements: [] } as unknown as Json));
  const earlier = state.regressions.get(name);
  if (earlier?.digest === digest && earlier.result !== 'inconclusive') return;
  // With a stored sweep, the trials leave `latest` alone.
  state.save();
  pointLatest(directory);
  state.report(`regression test ${name}`);
  const { answer, trials, outcome } = await runRegression(regression, {
    ...{ registry: chosen.registry, runtime, jobs: state.jobs, signal: state.signal },
    meter: state.sweep.meter,
    budgetMs: state.leftMs,
    createDirectory: () => createNewFolder(directory, 'run-regression'),
    onTrial: (trial) => observe(state, name, trial),
  });
  const unconfirmed = outcome.otherFindings.map(({ text }) => sweepGap(text));
  const gaps = outcome.gaps as readonly SweepGap[];
  // Only the first gap, that of too few trials, can be closed by a resumed sweep.
  const closable = answer === 'could-not-tell' ? 1 : 0;
  state.gaps.setOfFault(`regression ${name}`, gaps.slice(0, closable));
  state.gaps.add(...gaps.slice(closable), ...unconfirmed);
  const runs = trials.flatMap((trial) => (trial.directory ? basename(trial.directory) : []));
  state.overloads.observeRegression(name, trials);
  for (const limit of outcome.limits) state.warnings.add(limit);
  const result = outcome.limits.length > 0 ? 'inconclusive' : RESULTS[answer];
  state.regressions.set(name, { name, digest, result, runs });
  if (result === 'passed')
    state.notes.add(`the regression test ${name} passed ${count(needed, 'trial')}`);
  if (result === 'failed') state.notes.add(`the regression test ${name} failed`);
  state.announce(state.violations.all.filter(({ run }) => runs.includes(run)));
}

const RESULTS = {
  gone: 'passed',
  'still-there': 'failed',
  'could-not-tell': 'inconclusive',
} as const;

function observe(state: SweepState, regression: string, trial: AssessedTrial): void {
  const { directory, outcome } = trial;
  if (directory === null || outcome.violations.length === 0) return;
  const results = readStoredRun(directory).results as RunResults;
  const signatures = outcome.violations.map(({ signature }) => signature);
  const run = { name: basename(directory), results, signatures, faults: [] };
  state.checkers.observe(run, 'confirm');
  state.violations.observeRegression(run, regression);
  state.save();
}
