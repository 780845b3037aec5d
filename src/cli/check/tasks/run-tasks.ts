// Runs the tasks of a check, `--jobs` at a time, each in this process or in a child process.

import pLimit from 'p-limit';
import { InterruptedError } from '../../../base/errors.ts';
import { count } from '../../../base/text.ts';
import type { Output } from '../../output.ts';
import { needsIsolation } from './isolation.ts';
import { budgetOf, type CheckPlan, type CheckRequest, type CheckTask } from './task.ts';
import type { TaskProcess } from './task-process.ts';

/** Yields the results in order. Throws what a task throws, or `InterruptedError` on `signal`. */
export async function* runTasks<Result>(
  { tasks, unit, resolvedNames }: CheckPlan<Result>,
  { names, options }: CheckRequest,
  output: Output,
  signal: AbortSignal,
): AsyncGenerator<Result> {
  const finished = new AbortController();
  const stop = AbortSignal.any([signal, finished.signal]);
  const budget = { ...budgetOf(options), signal: stop };
  const isParallel = Math.min(options.jobs, tasks.length) > 1;
  const children: TaskProcess[] = [];

  const run = async (task: CheckTask<Result>): Promise<Result> => {
    stop.throwIfAborted();
    const isIsolated = isParallel || (await needsIsolation(task.paths, budget.memoryBytesMax));
    if (!isIsolated) return task.run({ output, budget, observer: undefined });
    const { TaskProcess } = await import('./task-process.ts');
    stop.throwIfAborted();
    const idle = children.find(({ isIdle }) => isIdle);
    const child = idle ?? new TaskProcess({ names: resolvedNames ?? names, options }, output);
    if (idle === undefined) children.push(child);
    return child.run(task, { showsProgress: !isParallel });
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
