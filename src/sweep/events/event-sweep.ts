// Schedules the scenarios and the faults at events. Several share a cluster, because a start is slow.

import { CapabilityError } from '../../base/errors.ts';
import { keyOf } from '../../run/points/selection.ts';
import { isScenarioLevel } from '../required-levels.ts';
import type { SweepState } from '../state.ts';
import type { FinishedRun } from '../sweep-runs.ts';
import { nextBatch } from './batches.ts';
import { EventOutcomes } from './event-outcomes.ts';
import { type EventFault, type EventTask, needsFileSystem, runScenarios } from './event-runs.ts';
import { learnFromScenarios } from './learning.ts';
import { lengthOf, needsOwnCluster } from './scenario-points.ts';

/** Starting containers takes longer than this, and starting small processes does not. */
const SLOW_START_MS = 2_000;

export class EventSweep {
  isDriving = false;
  readonly #state: SweepState;
  readonly #outcomes: EventOutcomes;

  constructor(state: SweepState) {
    this.#state = state;
    this.#outcomes = new EventOutcomes(state);
  }

  get hasWork(): boolean {
    const { isLate, signal, ledger } = this.#state;
    return !isLate && !signal.aborted && ledger.pending('events').length > 0;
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
    const running = new Map<Promise<unknown>, readonly EventTask[]>();
    const begin = (tasks: readonly EventTask[], finished?: FinishedRun): void => {
      const work: Promise<unknown> = this.#try(tasks, finished)
        .catch((error) => state.fail(error))
        .finally(() => running.delete(work));
      running.set(work, tasks);
    };
    const { rehearsal } = state;
    const rehearsed = this.#waiting.filter((task) =>
      rehearsal?.faults?.map(keyOf).includes(keyOf(task)),
    );
    state.rehearsal = undefined;
    for (const task of rehearsed) {
      state.noteInjected(task);
      // Only the confirmation of a violation takes time.
      if (rehearsal?.results.verdict === 'valid') await this.#try([task], rehearsal);
      else begin([task], rehearsal);
    }
    do {
      while (running.size < state.jobs && this.hasWork) {
        const tasks = this.#nextTasks([...running.values()].flat());
        if (tasks.length === 0) break;
        begin(tasks);
      }
      if (running.size > 0) await Promise.race(running.keys());
    } while (running.size > 0 || this.hasWork);
  }

  /** In the order in which they are tried. */
  get #waiting(): readonly EventTask[] {
    const { ledger, sweep } = this.#state;
    const outcomes = this.#outcomes;
    const complexityOf = ({ point }: EventTask): number =>
      isScenarioLevel(sweep.selection) ? lengthOf(point) : 0;
    return ledger
      .pending('events')
      .map((key) => outcomes.taskFor(ledger.chainOf(key).at(-1) as EventFault))
      .toSorted(
        (a, b) => outcomes.rankOf(a) - outcomes.rankOf(b) || complexityOf(a) - complexityOf(b),
      );
  }

  /** Empty if the results of the running tasks may make all others unnecessary. */
  #nextTasks(running: readonly EventTask[]): readonly EventTask[] {
    const state = this.#state;
    const { jobs, cluster, sweep, violations } = state;
    const outcomes = this.#outcomes;
    const all = this.#waiting;
    const due = all.filter((task) => !outcomes.repetitions.isPremature(task));
    const waiting = due.length + running.length > 0 ? due : all;
    const [first] = waiting;
    if (first === undefined || outcomes.runsAlone(first)) return waiting.slice(0, 1);
    const isReal = sweep.runtime.name !== 'sim';
    const hasFileSystem = needsFileSystem(first, state);
    const mayJoin = (task: EventTask): boolean =>
      !outcomes.runsAlone(task) && (!isReal || needsFileSystem(task, state) === hasFileSystem);
    const savesStarts =
      isReal && (cluster?.startMs ?? 0) >= SLOW_START_MS && violations.all.length === 0;
    return nextBatch(waiting, mayJoin, { jobs, running, savesStarts });
  }

  /** `finished` is a run that has already performed these tasks. */
  async #try(tasks: readonly EventTask[], finished?: FinishedRun): Promise<void> {
    const state = this.#state;
    for (const task of tasks) state.ledger.claimed.add(keyOf(task));
    this.#outcomes.repetitions.begin(tasks);
    try {
      const run = finished ?? (await runScenarios(state, 'explore', tasks));
      if (run !== null) await this.#outcomes.settle(run, tasks);
    } catch (error) {
      // Whether an image can have its clock shifted shows only at its start.
      const task = tasks.find(({ point }) => needsOwnCluster(point));
      if (!(error instanceof CapabilityError) || task === undefined) throw error;
      this.#outcomes.skip(task, error.message);
    } finally {
      for (const task of tasks) state.ledger.claimed.delete(keyOf(task));
    }
    this.#outcomes.repetitions.dropNeedless();
    learnFromScenarios(state);
    state.save();
  }
}
