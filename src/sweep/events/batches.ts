// Chooses the scenarios and faults that share a cluster.

import type { EventPoint } from '../../faults/vocabulary/point.ts';
import { lengthOf } from './scenario-points.ts';

/** In the units of `lengthOf`. */
export const RUN_LENGTH = {
  /** About four simple scenarios. A run that fails then wastes little. */
  usual: 18,
  /** A slow start costs more than a simple scenario, so a shorter run saves no time. */
  minimum: 6,
  /** With slow starts. Six such runs hold all faults of `core` at events. */
  maximum: 42,
};

interface Task {
  readonly point: EventPoint;
}

export interface Capacity {
  readonly jobs: number;
  /** The tasks of the runs in progress. */
  readonly running: readonly Task[];
  /** Whether fewer starts are worth longer runs. */
  readonly savesStarts: boolean;
  /** Whether this run has to wait for the start of another one. */
  readonly isQueued: boolean;
}

export function totalLength(tasks: readonly Task[]): number {
  return tasks.reduce((sum, { point }) => sum + lengthOf(point), 0);
}

/** The first of `waiting`, and the next ones that `mayJoin` it. Each job gets a similar share. */
export function nextBatch<T extends Task>(
  waiting: readonly T[],
  mayJoin: (task: T) => boolean,
  { jobs, running, savesStarts, isQueued }: Capacity,
): readonly T[] {
  const share = totalLength([...waiting, ...running]) / jobs;
  const limit = savesStarts ? RUN_LENGTH.maximum : RUN_LENGTH.usual;
  const least = isQueued ? RUN_LENGTH.usual : RUN_LENGTH.minimum;
  const wanted = Math.max(share, savesStarts ? least : 0);
  const batch = waiting.slice(0, 1);
  for (const task of waiting.slice(1).filter(mayJoin))
    if (totalLength(batch) < wanted && totalLength([...batch, task]) <= limit) batch.push(task);
  return batch;
}

/** The tasks of a run in progress. Durations are hard to predict, so an idle job can take some over. */
export class Batch<T extends Task> {
  isStarting = true;
  #tasks: readonly T[];
  /** The position of the task in progress. */
  #current = 0;

  constructor(tasks: readonly T[]) {
    this.#tasks = tasks;
  }

  get tasks(): readonly T[] {
    return this.#tasks;
  }

  get unfinished(): readonly T[] {
    return this.#tasks.slice(this.#current);
  }

  /** The later half of the unfinished tasks, if they are worth another start. */
  get surplus(): readonly T[] {
    const { unfinished } = this;
    const half = unfinished.slice(Math.ceil(unfinished.length / 2));
    return totalLength(half) >= RUN_LENGTH.minimum ? half : [];
  }

  /** Returns false if this task has been handed over. */
  begin(index: number): boolean {
    this.#current = index;
    return index < this.#tasks.length;
  }

  handOver(): readonly T[] {
    const { surplus } = this;
    this.#tasks = this.#tasks.slice(0, this.#tasks.length - surplus.length);
    return surplus;
  }
}

/** Removes the largest surplus from its batch. Empty while a cluster starts, because another would have to wait. */
export function takeOver<T extends Task>(batches: readonly Batch<T>[]): readonly T[] {
  if (batches.some(({ isStarting }) => isStarting)) return [];
  const [busiest] = batches.toSorted((a, b) => totalLength(b.surplus) - totalLength(a.surplus));
  return busiest?.handOver() ?? [];
}
