// Schedules the scenarios and the faults at events. Several share a cluster, because a start is slow.

import { CapabilityError } from '../../base/errors.ts';
import { keyOf } from '../../run/points/selection.ts';
import { skipRepeatedFaults } from '../repeated-faults.ts';
import { isScenarioLevel } from '../required-levels.ts';
import type { SweepState } from '../state.ts';
import type { FinishedRun } from '../sweep-runs.ts';
import { Batch, nextBatch, takeOver } from './batches.ts';
import { EventOutcomes } from './event-outcomes.ts';
import { type EventFault, type EventTask, needsFileSystem, runScenarios } from './event-runs.ts';
import { learnFromScenarios } from './learning.ts';
import { plannedScenario } from './plan-events.ts';
import { lengthOf, needsOwnCluster } from './scenario-points.ts';

/** Starting containers takes longer than this, and starting small processes does not. */
const SLOW_START_MS = 2_000;

export class EventSweep {
  isDriving = false;
  readonly #state: SweepState;
  readonly #outcomes: EventOutcomes;
  #onStarted: (() => void) | undefined;

  constructor(state: SweepState) {
    this.#state = state;
    this.#outcomes = new EventOutcomes(state);
  }

  get hasWork(): boolean {
    const { hasEnded, ledger } = this.#state;
    return !hasEnded && ledger.pending('events').length > 0;
  }

  /** The promise resolves when no fault is left. */
  start(): readonly Promise<unknown>[] {
    this.isDriving = true;
    return [
      this.#drain().finally(() => {
        this.isDriving = false;
      }),
    ];
  }

  async #drain(): Promise<void> {
    const state = this.#state;
    const running = new Map<Promise<unknown>, Batch<EventTask>>();
    const begin = (tasks: readonly EventTask[], finished?: FinishedRun): void => {
      const batch = new Batch(tasks);
      const work: Promise<unknown> = this.#try(batch, finished)
        .catch((error) => state.fail(error))
        .finally(() => running.delete(work));
      running.set(work, batch);
    };
    const { rehearsal } = state;
    const rehearsed = this.#waiting.filter((task) =>
      rehearsal?.faults?.map(keyOf).includes(keyOf(task)),
    );
    state.rehearsal = undefined;
    for (const task of rehearsed) {
      state.noteInjected(task);
      // Only the confirmation of a violation takes time.
      if (rehearsal?.results.verdict === 'valid') await this.#try(new Batch([task]), rehearsal);
      else begin([task], rehearsal);
    }
    do {
      while (running.size < this.#jobs && !state.hasEnded) {
        this.#skipUnplanned();
        const tasks = this.#nextTasks([...running.values()]);
        if (tasks.length === 0) break;
        begin(tasks);
      }
      const started = new Promise<void>((resolve) => {
        this.#onStarted = resolve;
      });
      if (running.size > 0) await Promise.race([started, ...running.keys()]);
    } while (running.size > 0 || this.hasWork);
  }

  /** After `--accept-changes`, a stored scenario may have no steps, and would pass without a fault. */
  #skipUnplanned(): void {
    const { events } = this.#state.sweep;
    const unplanned = this.#waiting.filter(({ point }) => !plannedScenario(events, point.scenario));
    for (const task of unplanned)
      this.#outcomes.skip(task, 'the scenario no longer applies to this system');
    if (unplanned.length > 0) this.#skipUnplanned();
  }

  /** Skipping the last scenario adds the events, whose faults may be skipped too. */
  #updateFaults(): void {
    skipRepeatedFaults(this.#state);
    learnFromScenarios(this.#state);
    skipRepeatedFaults(this.#state);
  }

  /** The runs that narrow a race must not wait behind long batches. */
  get #jobs(): number {
    const { jobs } = this.#state.runs;
    return Math.max(1, jobs - this.#outcomes.reservedJobs);
  }

  get #savesStarts(): boolean {
    const { sweep, cluster, violations } = this.#state;
    const isSlow = sweep.runtime.name !== 'sim' && (cluster?.startMs ?? 0) >= SLOW_START_MS;
    return isSlow && violations.all.length === 0;
  }

  /** Lower values go first. */
  #priorityOf({ point }: EventTask): number {
    if (point.phase === 'race') return 0;
    if (isScenarioLevel(this.#state.sweep.selection)) return lengthOf(point);
    if (!this.#savesStarts) return 0;
    // The short runs come last, so that all jobs end at about the same time.
    return point.phase === 'event' ? Number(needsOwnCluster(point)) : -lengthOf(point);
  }

  /** In the order in which they are tried. */
  get #waiting(): readonly EventTask[] {
    const { ledger } = this.#state;
    const outcomes = this.#outcomes;
    return ledger
      .pending('events')
      .map((key) => outcomes.taskFor(ledger.chainOf(key).at(-1) as EventFault))
      .toSorted(
        (a, b) =>
          outcomes.rankOf(a) - outcomes.rankOf(b) || this.#priorityOf(a) - this.#priorityOf(b),
      );
  }

  /** Empty if it is better to wait for the runs in progress. */
  #nextTasks(batches: readonly Batch<EventTask>[]): readonly EventTask[] {
    const state = this.#state;
    const { runs, sweep } = state;
    // Tasks that become due in the meantime can then join the next run, or go before it.
    const starting = batches.filter(({ isStarting }) => isStarting);
    if (starting.length >= runs.startsMax) return [];
    const outcomes = this.#outcomes;
    const all = this.#waiting;
    const due = all.filter((task) => !outcomes.isPremature(task));
    const waiting = due.length + batches.length > 0 ? due : all;
    const [first] = waiting;
    if (first === undefined) return takeOver(batches);
    if (outcomes.runsAlone(first)) return [first];
    const isRace = first.point.phase === 'race';
    const isReal = sweep.runtime.name !== 'sim';
    const hasFileSystem = needsFileSystem(first, state);
    const mayJoin = (task: EventTask): boolean =>
      !outcomes.runsAlone(task) &&
      (task.point.phase === 'race') === isRace &&
      (!isReal || needsFileSystem(task, state) === hasFileSystem);
    return nextBatch(waiting, mayJoin, {
      jobs: runs.jobs,
      running: batches.flatMap(({ unfinished }) => unfinished),
      // A race may fail only once, and a short run leaves fewer candidates for its cause.
      savesStarts: this.#savesStarts && !isRace,
      isQueued: starting.length > 0,
    });
  }

  /** `finished` is a run that has already performed these tasks. */
  async #try(batch: Batch<EventTask>, finished?: FinishedRun): Promise<void> {
    const { tasks } = batch;
    const observer = { beginsScenario: (index: number) => batch.begin(index) };
    const onStarted = (): void => {
      batch.isStarting = false;
      this.#onStarted?.();
    };
    if (finished) onStarted();
    const state = this.#state;
    for (const task of tasks) state.ledger.claimed.add(keyOf(task));
    this.#outcomes.repetitions.begin(tasks);
    try {
      const run =
        finished ?? (await runScenarios(state, 'explore', tasks, { observer, onStarted }));
      if (run !== null) await this.#outcomes.settle(run, tasks);
    } catch (error) {
      // Whether an image can have its clock shifted shows only at its start.
      const task = tasks.find(({ point }) => needsOwnCluster(point));
      if (!(error instanceof CapabilityError) || task === undefined) throw error;
      this.#outcomes.skip(task, error.message);
    } finally {
      for (const task of batch.tasks) state.ledger.claimed.delete(keyOf(task));
    }
    this.#outcomes.repetitions.dropNeedless();
    this.#updateFaults();
    state.save();
  }
}
