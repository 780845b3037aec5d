// Runs specs on fresh clusters, several at a time.

import { nemesisOf } from '../../../nemeses/index.ts';
import type { OrdealError } from '../../base/errors.ts';
import { expectedError } from '../../base/host/system-error.ts';
import { type ClusterMeter, createMeter } from '../../run/capacity/cluster-meter.ts';
import { affordableJobs, type Host, localHost, measuredJobs } from '../../run/capacity/jobs.ts';
import { invalidOutcomeOf } from '../../run/interruption.ts';
import type { RunObserver, RunOutcome, RunSpec } from '../../run/types.ts';
import type { Runtime } from '../../runtime/types.ts';
import { TrialRunner } from './trial-runner.ts';

/** A start that takes longer is probably stuck, and no longer delays the next one. */
const START_TURN_MS = 40_000;

/** Runs a spec in a new directory. Rejects like `executeRun`. */
export type Perform = (
  spec: RunSpec,
  options: { readonly observer: RunObserver; readonly signal: AbortSignal },
) => Promise<RunOutcome>;

/** A finished run, or the reason why it could not be completed. */
export type Trial =
  | (RunOutcome & { readonly error?: undefined })
  | { readonly error: OrdealError; readonly results?: undefined; readonly directory?: undefined };

export interface TrialRunnerOptions {
  readonly perform: Perform;
  /** See `trialJobs`. */
  readonly jobs: number;
  /** If set, the first cluster runs alone until it has been measured, which may lower `jobs`. */
  readonly meter?: ClusterMeter | undefined;
  /** The measurement may also raise `jobs`, up to this. */
  readonly jobsMax?: number | undefined;
  readonly signal: AbortSignal;
  /** Called once for each distinct text. */
  readonly onWarning?: (text: string) => void;
}

/** An attached system has only one cluster, and a simulation occupies its thread. */
export function trialJobs(
  { runtime, plan, nodes }: RunSpec,
  requested?: number | null,
  host: Host = localHost(),
): number {
  if (runtime === 'attach' || runtime === 'sim') return 1;
  // The capacity of a Kubernetes cluster is unknown, and others may share it.
  if (runtime === 'kubernetes') return requested ?? 1;
  return (
    requested ??
    affordableJobs(
      (plan ?? []).some(({ kind }) => nemesisOf(kind).asScenario),
      nodes,
      host,
    )
  );
}

/**
 * An unmeasured cluster is assumed to be large. Where that alone limits the jobs, the first cluster is
 * measured, as in a sweep. Elsewhere that would only delay the others.
 */
export function trialCapacity(
  spec: RunSpec,
  requested: number | null,
  runtime: Runtime,
  host: Host = localHost(),
): Pick<TrialRunnerOptions, 'jobs' | 'jobsMax' | 'meter'> {
  const jobs = trialJobs(spec, requested, host);
  const jobsMax = trialJobs(spec, requested, { ...host, freeBytes: Number.POSITIVE_INFINITY });
  return jobs < jobsMax ? { jobs, jobsMax, meter: createMeter(runtime, host) } : { jobs };
}

export function createRunner(options: TrialRunnerOptions): TrialRunner {
  const { jobs, jobsMax = jobs, meter, onWarning } = options;
  return new TrialRunner({
    ...{ jobs, meter, onWarning },
    onMeasured: (found) => (found ? Math.min(jobsMax, measuredJobs(found.size, found.host)) : jobs),
  });
}

/**
 * Calls `next` when a cluster can start. Null if that returns null, or if `signal` ended the run before
 * it found a violation. A run that cannot be completed lowers the runner's jobs.
 */
export function runTrial(
  runner: TrialRunner,
  next: () => RunSpec | null,
  { perform, signal }: Pick<TrialRunnerOptions, 'perform' | 'signal'>,
): Promise<Trial | null> {
  return runner.run({ turnMs: () => START_TURN_MS, mayOverlap: true }, async (job) => {
    const spec = signal.aborted ? null : next();
    if (spec === null) return null;
    try {
      return await job.watch({}, (observer) =>
        perform(spec, { observer, signal }).catch(invalidOutcomeOf),
      );
    } catch (thrown) {
      if (signal.aborted) return null;
      const error = expectedError(thrown);
      if (error === null) throw thrown;
      job.slowDown();
      return { error };
    }
  });
}

export interface TrialsOptions extends TrialRunnerOptions {
  readonly times: number;
  /** Called after each trial. If it returns true, the runs in progress are cancelled. */
  readonly isEnough?: (trials: readonly Trial[]) => boolean;
  readonly onTrial?: (trial: Trial, trials: readonly Trial[]) => void;
}

/**
 * Returns the trials in the order in which they ended, once all clusters have stopped. An early stop
 * or an interruption gives fewer than `times`. If `spec` returns null, the runs in progress finish.
 */
export async function runTrials(
  spec: RunSpec | ((index: number) => RunSpec | null),
  options: TrialsOptions,
): Promise<readonly Trial[]> {
  const runner = createRunner(options);
  const stop = new AbortController();
  const signal = AbortSignal.any([options.signal, stop.signal]);
  const trials: Trial[] = [];
  const errors: unknown[] = [];
  let begun = 0;
  const next = (): RunSpec | null => {
    const index = begun++;
    if (index >= options.times) return null;
    return typeof spec === 'function' ? spec(index) : spec;
  };
  const work = async (): Promise<void> => {
    try {
      for (;;) {
        const trial = await runTrial(runner, next, { ...options, signal });
        if (trial === null) return;
        trials.push(trial);
        options.onTrial?.(trial, trials);
        if (options.isEnough?.(trials)) stop.abort();
      }
    } catch (error) {
      errors.push(error);
      stop.abort();
    }
  };
  await Promise.all(Array.from({ length: options.jobsMax ?? options.jobs }, work));
  if (errors.length > 0) throw errors[0];
  return trials;
}
