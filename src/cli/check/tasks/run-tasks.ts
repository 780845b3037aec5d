// Runs the tasks of a check, `--jobs` at a time, each in this process or in a child process.

import pLimit from 'p-limit';
import { hostMonotonicMs } from '../../../base/clock.ts';
import { InterruptedError } from '../../../base/errors.ts';
import { count } from '../../../base/text.ts';
import type { Output } from '../../output.ts';
import { needsIsolation } from './isolation.ts';
import { budgetOf, type CheckPlan, type CheckRequest, type CheckTask } from './task.ts';
import type { TaskProcess } from './task-process.ts';
import { outOfTimeReason, taskTimeMs } from './time-limit.ts';

/** Yields the results in order. Throws what a task throws, or `InterruptedError` on `signal`. */
export async function* runTasks<Result>(
  { tasks, unit, resolvedNames }: CheckPlan<Result>,
  { names, options }: CheckRequest,
  output: Output,
  signal: AbortSignal,
  commandStartMs: number = hostMonotonicMs(),
): AsyncGenerator<Result> {
  const finished = new AbortController();
  const stop = AbortSignal.any([signal, finished.signal]);
  const budget = { ...budgetOf(options), signal: stop };
  const isParallel = Math.min(options.jobs, tasks.length) > 1;
  const children: TaskProcess[] = [];

  const run = async (task: CheckTask<Result>): Promise<Result> => {
    stop.throwIfAborted();
    let timeMs: number | null = null;
    if (options.budget !== null) {
      const waiting = Math.max(0, tasks.length - Math.max(tasks.indexOf(task) + 1, options.jobs));
      timeMs = taskTimeMs(commandStartMs + options.budget - hostMonotonicMs(), waiting);
      if (timeMs <= 0)
        return task.abandoned(outOfTimeReason(options.budget, 'before the check started'));
    }
    const isIsolated =
      timeMs !== null || isParallel || (await needsIsolation(task.paths, budget.memoryBytesMax));
    if (!isIsolated) return task.run({ output, budget, observer: undefined });
    const { TaskProcess } = await import('./task-process.ts');
    stop.throwIfAborted();
    const idle = children.find(({ isIdle }) => isIdle);
    const child = idle ?? new TaskProcess({ names: resolvedNames ?? names, options }, output);
    if (idle === undefined) children.push(child);
    return child.run(task, { showsProgress: !isParallel, timeMs });
  };
  const closeAll = (): Promise<unknown> => Promise.all(children.map((child) => child.close()));
  signal.addEventListener('abort', closeAll);

  const limit = pLimit(options.jobs);
  const started = isParallel ? tasks.map((task) => Promise.allSettled([limit(run, task)])) : [];
  try {
    for (const [done, task] of tasks.entries()) {
      const [outcome] = await (started[done] ?? Promise.allSettled([run(task)]));
      if (signal.aborted) {
        const message = `interrupted after ${done} of ${count(tasks.length, unit)}`;
        throw new InterruptedError({ message });
      }
      if (outcome.status === 'rejected') throw outcome.reason;
      yield outcome.value;
    }
  } finally {
    finished.abort();
    await closeAll();
  }
}
