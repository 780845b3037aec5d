// Executes the ordinary runs of a sweep, a few at a time.

import { existsSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { hostMonotonicMs } from '../base/clock.ts';
import {
  HarnessError,
  HookError,
  InterruptedError,
  messageOf,
  NodeError,
  StartExitError,
  StuckStartError,
} from '../base/errors.ts';
import { createNewFolder } from '../base/new-folder.ts';
import type { Point, PointFault } from '../faults/vocabulary/point.ts';
import type { Execution, executeRun } from '../launch/execute.ts';
import type { prepareSnapshot, Snapshot } from '../launch/snapshot.ts';
import type { RunPhase, RunResults } from '../results/run.ts';
import type { ClusterMeter } from '../run/capacity/cluster-meter.ts';
import type { HostLoad } from '../run/capacity/host-load.ts';
import { type ClusterSize, measuredJobs } from '../run/capacity/jobs.ts';
import type { CallSite } from '../run/findings/origin.ts';
import { violationsOf } from '../run/findings/signature.ts';
import { invalidOutcomeOf } from '../run/interruption.ts';
import type { RunObserver, RunSpec, WaitReport } from '../run/types.ts';
import type { Runtime } from '../runtime/types.ts';
import { siteOfPoint } from '../search/call-sites/point-site.ts';
import { type Job, TrialRunner } from '../search/trials/trial-runner.ts';
import type { System } from '../system/system.ts';
import { discardableLossOf } from '../verdict/assess/replacement.ts';
import type { NamedRun } from '../verdict/assess/types.ts';
import type { Costs } from './costs.ts';
import { type Ending, RunLimit } from './run-limit.ts';
import type { SweepResults, SweepRun } from './types.ts';
import { plannedWorkload, type WithWorkloads } from './workloads.ts';

/**
 * A start without faults keeps its turn for up to this many usual starts. A slow one means that the
 * host needs no further cluster. The value is above `STUCK_START.starts`, the slowdown that load
 * can explain, and only keeps a hanging start from blocking the others.
 */
const STARTS_AWAITED = 8;
/**
 * Stands in for a start that has not been measured yet. It only affects how long the next cluster
 * waits for its turn.
 */
const START_MS_GUESS = 5_000;
/** The first cluster has shown the usual waits of a start. Beside others, one may take twice as long. */
const ROUTINE_STARTS = 2;
/** Other clusters can slow a start down several times. A start that takes longer is probably stuck. */
const STUCK_START = { minimumMs: 90_000, starts: 6 };

export interface SweepRunsParts extends Ending, WithWorkloads {
  /** Absent if this system cannot start from a snapshot. */
  readonly prepare?: typeof prepareSnapshot | undefined;
  readonly costs: Costs;
  readonly execute: typeof executeRun;
  readonly runtime: Runtime;
  readonly directory: string;
  readonly jobs: number;
  /** If set, the first cluster runs alone until it has been measured. */
  readonly meter?: ClusterMeter | undefined;
  /** With `meter`, the jobs follow it. */
  readonly load?: HostLoad | undefined;
  /** How long a start usually takes. */
  readonly startMs: () => number;
  readonly onWarning: (text: string) => void;
  readonly onWait?: (report: WaitReport) => void;
  /** Called when a cluster that did not become ready is replaced. */
  readonly onAbandoned: (text: string, run: string) => void;
  readonly onFinished: (run: FinishedRun, purpose: SweepRun['purpose']) => void;
}

/** Its `name` is its directory within the sweep's. */
export interface FinishedRun extends NamedRun {
  /** Set if the run consists of scenarios. */
  readonly faults?: readonly PointFault[] | undefined;
  /** Set if the sweep has `workloads`. */
  readonly workload?: string | undefined;
  /** Set if it was shortened for a violation that did not end the sweep after all. */
  readonly isFalseAlarm?: boolean;
}

export interface RunOptions {
  readonly observer?: RunObserver;
  /** Its scenarios, for the `watcher`. */
  readonly tasks?: readonly PointFault[];
  /** Default: the sweep's first or only one. */
  readonly workload?: string | undefined;
  /** Starts a run with a written plan from the snapshot. */
  readonly isRestored?: boolean;
  /** The run counts only if it is valid. */
  readonly isTentative?: boolean;
  /** Ends the run, and discards its results. */
  readonly discard?: AbortSignal | undefined;
  /** Its start is neither watched nor faulted, so another one may overlap it. */
  readonly hasPlainStart?: boolean;
  /** No other cluster runs beside it. */
  readonly isExclusive?: boolean;
  /** It starts before the runs that wait for a job. */
  readonly isUrgent?: boolean;
  /** Replaces the repetition of a run that the other clusters may have broken. The run is then null. */
  readonly repeatLater?: (() => void) | undefined;
  readonly reserve?: Execution['reserve'];
  /** Called with the run's name in the sweep's directory, before it starts. */
  readonly onNamed?: (name: string) => void;
  /** Provides `FinishedRun.faults`. */
  readonly faultsIn?: (results: RunResults) => readonly PointFault[];
}

/** Follows one run, from its request to its result. */
export interface RunWatch {
  watch(observer: RunObserver): RunObserver;
  /** Called again if a new cluster replaces the first. */
  begin(name: string): void;
  /** Without a run, it never started or was discarded. */
  close(run: FinishedRun | null): void;
}

type StartedOptions = RunOptions & { readonly job: Job; readonly watch: RunWatch | undefined };

export class SweepRuns {
  readonly finished: SweepRun[];
  /** That of the first cluster, if it has been measured. */
  size: ClusterSize | undefined;
  watcher: ((purpose: SweepRun['purpose'], options: RunOptions) => RunWatch) | undefined;
  readonly #parts: SweepRunsParts;
  readonly #runner: TrialRunner;
  readonly #running = new Set<Promise<unknown>>();
  readonly #closed = new AbortController();
  #number = 0;
  #hasStarted = false;
  #hasAbandonedStart = false;
  #snapshot: Snapshot | undefined;

  constructor(parts: SweepRunsParts, stored: SweepResults | null) {
    this.#parts = parts;
    const { jobs, meter, costs, onWarning } = parts;
    this.#runner = new TrialRunner({
      ...{ jobs, meter, onWarning },
      onMeasured: (found) => {
        this.size = found?.size;
        costs.jobs = found ? measuredJobs(found.size, found.host) : jobs;
        return costs.jobs;
      },
    });
    this.finished = [...(stored?.runs ?? [])];
    void parts.load?.watch(this.#closed.signal, (share) => {
      if (meter === undefined) return;
      this.#runner.follow(share, parts.load?.isStarved);
      if (!this.isMeasuring) costs.jobs = this.jobs;
    });
  }

  /** How many runs may be in progress. An overloaded host lowers it. */
  get jobs(): number {
    return this.#runner.jobs;
  }

  /** Negative if runs wait for a job. */
  get freeJobs(): number {
    return this.#runner.freeJobs;
  }

  /** How many clusters may start at once. */
  get startsMax(): number {
    return this.#runner.startsMax;
  }

  get isMeasuring(): boolean {
    return this.#runner.isMeasuring;
  }

  get hasSnapshot(): boolean {
    return this.#snapshot !== undefined;
  }

  async prepareSnapshot(): Promise<void> {
    const { prepare, signal } = this.#parts;
    if (prepare === undefined || signal.aborted) return;
    const directory = createNewFolder(this.#parts.directory, 'first-start');
    const limit = new RunLimit(this.#parts);
    try {
      this.#snapshot =
        (await prepare({ ...this.#parts, directory, signal: limit.signal })) ?? undefined;
      rmSync(directory, { recursive: true, force: true });
    } catch (error) {
      if (limit.signal.aborted) return;
      if (!(error instanceof HarnessError)) throw error;
      this.#runner.warn(
        `each stack starts on empty volumes, because the snapshot failed: ${error.message}`,
      );
    } finally {
      limit.close();
    }
  }

  async removeSnapshot(): Promise<void> {
    await this.#removeVolumes();
    this.#snapshot = undefined;
  }

  /** `changes` is called when the run has its turn. Null if that is null, or the sweep has ended. */
  run(
    purpose: SweepRun['purpose'],
    changes: () => Partial<RunSpec> | null,
    options: RunOptions = {},
  ): Promise<FinishedRun | null> {
    const { hasPlainStart = false, isExclusive, isUrgent, discard, repeatLater } = options;
    let isStarting = true;
    const phase = (name: RunPhase, detail: string): void => {
      options.observer?.phase?.(name, detail);
      if (name !== 'main') return;
      this.#hasStarted = true;
      isStarting = false;
    };
    const turnMs = (): number => {
      const startMs = this.#parts.startMs();
      return hasPlainStart ? STARTS_AWAITED * (startMs || START_MS_GUESS) : startMs;
    };
    const watch = this.watcher?.(purpose, options);
    let run: FinishedRun | 'crowded' | null = null;
    const running: Promise<FinishedRun | null> = this.#runner
      .run({ turnMs, mayOverlap: hasPlainStart, isExclusive, isUrgent }, async (job) => {
        const spec = this.#parts.signal.aborted || discard?.aborted ? null : changes();
        const beganMs = hostMonotonicMs();
        const wait = (report: WaitReport | null): void => {
          const isRoutine =
            isStarting && hostMonotonicMs() - beganMs < ROUTINE_STARTS * this.#parts.startMs();
          if (report !== null && !isRoutine) this.#parts.onWait?.(report);
        };
        const observer = { ...options.observer, phase, wait };
        const started = { ...options, observer: watch?.watch(observer) ?? observer, job, watch };
        run = spec && (await this.#execute(purpose, spec, started));
        return run;
      })
      .finally(() => watch?.close(run === 'crowded' ? null : run))
      .then((result) => {
        if (result !== 'crowded') return result;
        repeatLater?.();
        return repeatLater ? null : this.run(purpose, changes, { ...options, isExclusive: true });
      })
      .finally(() => this.#running.delete(running));
    this.#running.add(running);
    return running;
  }

  /** The user's code at the last fault of a simulated run. The replay takes its turn like a run. */
  async siteOf({ name }: FinishedRun, point: Point): Promise<CallSite | undefined> {
    const { chosen, runtime, directory, signal } = this.#parts;
    if (runtime.name !== 'sim' || point.kind === 'events') return undefined;
    const options = { registry: chosen.registry, signal };
    const replay = this.#runner.occupy(() => siteOfPoint(join(directory, name), point, options));
    this.#running.add(replay);
    return replay.finally(() => this.#running.delete(replay));
  }

  /** Waits for all runs, and removes the snapshot's volumes. */
  async close(): Promise<void> {
    while (this.#running.size > 0) await Promise.allSettled(this.#running);
    this.#closed.abort();
    await this.#removeVolumes();
  }

  async #removeVolumes(): Promise<void> {
    await this.#snapshot?.remove().catch((error) => this.#runner.warn(messageOf(error)));
  }

  /**
   * Undefined if the start gets its full time, and its failure ends the sweep. That applies until a
   * start of this kind has been measured, and again after a slow one has been replaced. In a
   * simulation, only the system can be at fault.
   */
  #stuckStartMs(isRestored: boolean): number | undefined {
    const { runtime, startMs } = this.#parts;
    const isMeasured = startMs() > 0 && isRestored === this.hasSnapshot;
    if (!isMeasured || this.#hasAbandonedStart || runtime.name === 'sim') return undefined;
    return Math.max(STUCK_START.minimumMs, STUCK_START.starts * startMs());
  }

  /** Once a cluster has started, the config is correct, so an exit may be a race in the system. */
  get #mayExitByChance(): boolean {
    const { runtime, startMs } = this.#parts;
    return runtime.name !== 'sim' && (this.#hasStarted || startMs() > 0);
  }

  /**
   * Repeats the run on a new cluster if its start is abandoned. That cluster must start.
   * `crowded`: it failed in a way that the clusters beside it may have caused, so it must run alone.
   */
  async #execute(
    purpose: SweepRun['purpose'],
    changes: Partial<RunSpec>,
    options: StartedOptions,
    isReplacement = false,
  ): Promise<FinishedRun | 'crowded' | null> {
    const run = await this.#attempt(purpose, changes, options, isReplacement);
    if (run !== 'stuck') return run;
    return this.#parts.signal.aborted ? null : this.#execute(purpose, changes, options, true);
  }

  async #attempt(
    purpose: SweepRun['purpose'],
    changes: Partial<RunSpec>,
    {
      job,
      watch,
      observer = {},
      hasPlainStart,
      isTentative,
      discard,
      faultsIn,
      onNamed,
      reserve,
      workload,
      isRestored = changes.exploration?.isRestored === true,
    }: StartedOptions,
    isReplacement: boolean,
  ): Promise<FinishedRun | 'stuck' | 'crowded' | null> {
    const { execute, runtime, costs, workloads, onFinished } = this.#parts;
    const { chosen, planned } = plannedWorkload(this.#parts, workload);
    const named = workloads && { workload: planned.spec.workload };
    do this.#number++;
    while (existsSync(join(this.#parts.directory, `run-${this.#number}`)));
    const directory = createNewFolder(this.#parts.directory, `run-${this.#number}`);
    onNamed?.(basename(directory));
    const spec = { ...planned.spec, seed: (planned.spec.seed + this.#number) >>> 0, ...changes };
    const group = spec.exploration?.group;
    const snapshot = isRestored ? this.#snapshot : undefined;
    const limit = new RunLimit(this.#parts, purpose === 'confirm');
    const signal = discard ? AbortSignal.any([limit.signal, discard]) : limit.signal;
    const planning = { chosen, planned: { ...planned, spec } };
    const startedMs = hostMonotonicMs();
    watch?.begin(basename(directory));
    const mayBeCrowded = (): boolean =>
      hasPlainStart === true && runtime.name !== 'sim' && job.wasShared() && !signal.aborted;
    const seen = { main: false, violation: false };
    const crowded = (reason: string): 'crowded' => {
      job.slowDown();
      this.#noteAbandoned(
        directory,
        `failed beside other clusters, and is repeated alone: ${reason}`,
      );
      return 'crowded';
    };
    try {
      const { results } = await job.watch(noting(observer, seen), (measuring) =>
        execute(
          { ...planning, runtime, directory, signal, snapshot, reserve },
          {
            ...costs.measure(
              group,
              group ? limit.watch(measuring) : limit.watchScenarios(measuring),
            ),
            ...(!isReplacement && {
              abandonStartAfterMs: () => this.#stuckStartMs(snapshot !== undefined),
            }),
            abandonsStartAtExit: () => (isReplacement ? mayBeCrowded() : this.#mayExitByChance),
          },
        ).catch(invalidOutcomeOf),
      );
      if (discard?.aborted) return null;
      const loss = seen.violation ? undefined : discardableLossOf(results);
      if (loss !== undefined && mayBeCrowded()) return crowded(loss.text);
      const name = basename(directory);
      const { verdict, faults, causes = [] } = results;
      this.finished.push({
        ...{ directory: name, purpose, verdict, faults: faults.length, ...named },
        ...(verdict === 'unknown' && causes.length > 0 && { causes }),
      });
      costs.noteScenarios(results.scenarios?.length ?? 0, hostMonotonicMs() - startedMs);
      const signatures = violationsOf(results).map(({ signature }) => signature);
      const run = { name, results, signatures, faults: faultsIn?.(results), ...named };
      if (!isTentative || verdict === 'valid') onFinished(run, purpose);
      return run;
    } catch (error) {
      if (discard?.aborted || (error instanceof InterruptedError && signal.aborted)) return null;
      if (!(error instanceof StuckStartError)) {
        // A later error leaves no results, so it may hide anything that the run had recorded.
        if (!seen.main && isRepeatableStart(error, chosen.system) && mayBeCrowded())
          return crowded(messageOf(error));
        throw error;
      }
      if (isReplacement) return crowded(error.message);
      if (!(error.cause instanceof StartExitError)) {
        this.#hasAbandonedStart = true;
        job.slowDown();
      }
      this.#noteAbandoned(
        directory,
        `was abandoned before its first fault, and repeated in a fresh run: ${error.message}`,
      );
      return 'stuck';
    } finally {
      limit.close();
    }
  }

  #noteAbandoned(directory: string, predicate: string): void {
    const name = basename(directory);
    this.#runner.warn(`${name} ${predicate}`);
    this.#parts.onAbandoned(`${name} ${predicate}`, name);
  }
}

/** Records in `seen` whether the run began its main phase, and whether it showed a violation before its check. */
function noting(observer: RunObserver, seen: { main: boolean; violation: boolean }): RunObserver {
  return {
    ...observer,
    phase: (name, detail) => {
      seen.main ||= name === 'main';
      observer.phase?.(name, detail);
    },
    ...(observer.violationSeen && {
      violationSeen: (findings) => {
        seen.violation = true;
        return observer.violationSeen?.(findings) === true;
      },
    }),
  };
}

/**
 * Excludes an exit, which the run turns into a `StuckStartError` unless it was a panic. A config's
 * `startWithin` guarantees every start, so only a failure of the runtime is then repeated.
 */
function isRepeatableStart(error: unknown, { recovery }: System): boolean {
  const isOfSystem = error instanceof NodeError || error instanceof HookError;
  return error instanceof HarnessError || (isOfSystem && recovery?.startWithinMs === undefined);
}
