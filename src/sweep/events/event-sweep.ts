// Schedules the scenarios and the faults at events. Several share a cluster, because a start is slow.

import { CapabilityError } from '../../base/errors.ts';
import { keyOf } from '../../run/points/selection.ts';
import type { SweepState } from '../state.ts';
import { EventOutcomes } from './event-outcomes.ts';
import { type EventFault, type EventTask, runScenarios } from './event-runs.ts';
import { learnFromScenarios } from './learning.ts';
import { lengthOf, needsOwnCluster } from './scenario-points.ts';

/** About four simple scenarios. The last runs are shorter, so that all end at about the same time. */
const RUN_LENGTH_MAX = 18;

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
    const running = new Set<Promise<unknown>>();
    do {
      while (running.size < state.jobs && this.hasWork) {
        const work: Promise<unknown> = this.#try(this.#nextTasks())
          .catch((error) => state.fail(error))
          .finally(() => running.delete(work));
        running.add(work);
      }
      if (running.size > 0) await Promise.race(running);
    } while (running.size > 0 || this.hasWork);
  }

  #nextTasks(): readonly EventTask[] {
    const { ledger, jobs } = this.#state;
    const outcomes = this.#outcomes;
    const waiting = ledger
      .pending('events')
      .map((key) => outcomes.taskFor(ledger.chainOf(key).at(-1) as EventFault))
      .toSorted((a, b) => outcomes.rankOf(a) - outcomes.rankOf(b));
    const isAlone = (task: EventTask): boolean => outcomes.runsAlone(task);
    if (waiting.slice(0, 1).some(isAlone)) return waiting.slice(0, 1);
    const lengths = waiting.map(({ point }) => lengthOf(point));
    let room = Math.min(RUN_LENGTH_MAX, lengths.reduce((a, b) => a + b) / Math.ceil(jobs / 2));
    return waiting.filter((task, index) => {
      if (index > 0 && (isAlone(task) || lengthOf(task.point) > room)) return false;
      room -= lengthOf(task.point);
      return true;
    });
  }

  async #try(tasks: readonly EventTask[]): Promise<void> {
    const state = this.#state;
    for (const task of tasks) state.ledger.claimed.add(keyOf(task));
    try {
      const run = await runScenarios(state, 'explore', tasks);
      if (run !== null) await this.#outcomes.settle(run, tasks);
    } catch (error) {
      // Whether an image can have its clock shifted shows only at its start.
      const task = tasks.find(({ point }) => needsOwnCluster(point));
      if (!(error instanceof CapabilityError) || task === undefined) throw error;
      this.#outcomes.skip(task, error.message);
    } finally {
      for (const task of tasks) state.ledger.claimed.delete(keyOf(task));
    }
    learnFromScenarios(state);
    state.save();
  }
}
