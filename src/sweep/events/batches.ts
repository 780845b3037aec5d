// Chooses the scenarios and faults that share the next cluster.

import type { EventPoint } from '../../faults/vocabulary/point.ts';
import { lengthOf } from './scenario-points.ts';

/** In the units of `lengthOf`. */
export const RUN_LENGTH = {
  /** About four simple scenarios. A run that fails then wastes little. */
  usual: 18,
  /** A slow start costs about as much as two simple scenarios, so a shorter run saves no time. */
  minimum: 8,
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
}

export function totalLength(tasks: readonly Task[]): number {
  return tasks.reduce((sum, { point }) => sum + lengthOf(point), 0);
}

/** The first of `waiting`, and the next ones that `mayJoin` it. Each job gets a similar share. */
export function nextBatch<T extends Task>(
  waiting: readonly T[],
  mayJoin: (task: T) => boolean,
  { jobs, running, savesStarts }: Capacity,
): readonly T[] {
  const share = totalLength([...waiting, ...running]) / jobs;
  const limit = savesStarts ? RUN_LENGTH.maximum : RUN_LENGTH.usual;
  const wanted = Math.max(share, savesStarts ? RUN_LENGTH.minimum : 0);
  const batch = waiting.slice(0, 1);
  for (const task of waiting.slice(1).filter(mayJoin))
    if (totalLength(batch) < wanted && totalLength([...batch, task]) <= limit) batch.push(task);
  return batch;
}
