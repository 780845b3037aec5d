// Runs specs on fresh clusters, several at a time.

import pLimit, { type LimitFunction } from 'p-limit';
import { nemesisOf } from '../../../nemeses/index.ts';
import type { OrdealError } from '../../base/errors.ts';
import { expectedError } from '../../base/system-error.ts';
import { invalidOutcomeOf } from '../../run/interruption.ts';
import type { RunObserver, RunOutcome, RunSpec } from '../../run/types.ts';
import { type ClusterMeter, measureRun } from '../../sweep/cluster-meter.ts';
import { affordableJobs, measuredJobs } from '../../sweep/jobs.ts';
import { StartQueue } from '../../sweep/start-queue.ts';
import { wasOverloaded } from '../../verdict/assess/causes.ts';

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
  readonly signal: AbortSignal;
  /** Called once for each distinct text. */
  readonly onWarning?: (text: string) => void;
}

/** An attached system has only one cluster, and a simulation occupies its thread. */
export function trialJobs({ runtime, plan, nodes }: RunSpec, requested?: number | null): number {
  if (runtime === 'attach' || runtime === 'sim') return 1;
  return (
    requested ??
    affordableJobs(
      (plan ?? []).some(({ kind }) => nemesisOf(kind).asScenario),
      nodes,
    )
  );
}

export class TrialRunner {
  readonly #options: TrialRunnerOptions;
  readonly #limit: LimitFunction;
  readonly #starts = new StartQueue();
  readonly #warnings = new Set<string>();
  #meter: ClusterMeter | undefined;

  constructor(options: TrialRunnerOptions) {
    this.#options = options;
    this.#meter = options.meter;
    this.#limit = pLimit(options.meter ? 1 : options.jobs);
  }

  /** How many runs may be in progress. An overloaded host or a run that fails to finish lowers it. */
  get jobs(): number {
    return this.#limit.concurrency;
  }

  /**
   * Calls `next` when a cluster can start. Null if that returns null, or if the run was interrupted
   * or cancelled before it found a violation.
   */
  run(next: () => RunSpec | null, cancel?: AbortSignal): Promise<Trial | null> {
    const signal = AbortSignal.any([this.#options.signal, ...(cancel ? [cancel] : [])]);
    const started = new AbortController();
    return this.#limit(async () => {
      await this.#starts.turn(started.signal, START_TURN_MS, true);
      const spec = signal.aborted ? null : next();
      return spec && this.#perform(spec, signal, started);
    }).finally(() => started.abort());
  }

  async #perform(
    spec: RunSpec,
    signal: AbortSignal,
    started: AbortController,
  ): Promise<Trial | null> {
    const { perform, onWarning, jobs } = this.#options;
    const fewerJobs = Math.ceil(this.jobs / 2);
    const slowDown = (): void => {
      this.#limit.concurrency = Math.min(this.jobs, fewerJobs);
    };
    const observer: RunObserver = {
      phase: (name) => {
        if (name !== 'start') started.abort();
      },
      warning: (text) => {
        if (!this.#warnings.has(text)) onWarning?.(text);
        this.#warnings.add(text);
      },
    };
    const measuring = measureRun(this.#meter, observer, (found) => {
      this.#meter = undefined;
      this.#limit.concurrency = Math.min(jobs, found ? measuredJobs(found.size, found.host) : jobs);
    });
    try {
      const outcome = await perform(spec, { observer: measuring.observer, signal }).catch(
        invalidOutcomeOf,
      );
      await measuring.end();
      if (wasOverloaded(outcome.results)) slowDown();
      return outcome;
    } catch (thrown) {
      if (signal.aborted) return null;
      const error = expectedError(thrown);
      if (error === null) throw thrown;
      slowDown();
      return { error };
    }
  }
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
  const runner = new TrialRunner(options);
  const stop = new AbortController();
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
        const trial = await runner.run(next, stop.signal);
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
  await Promise.all(Array.from({ length: options.jobs }, work));
  if (errors.length > 0) throw errors[0];
  return trials;
}
