// Divides `--budget` among the tasks of a check. Searches stop by themselves shortly before a task's
// time ends. Reading and some checkers cannot, so the task's process is killed shortly after it.

import { formatDuration } from '../../../base/duration.ts';

/** Checkers stop after this part of a task's time, which leaves the rest to report the result. */
export const CHECKERS_SHARE = 0.9;
/** Lets a task that stopped by itself deliver its result before it is killed. */
export const KILL_DELAY_MS = 500;
/** Enough for an ordinary history, so that one hard history does not leave the others unchecked. */
const RESERVED_MS_PER_TASK = 5_000;

/** The time for the next task. Up to half is reserved for the tasks that are `waiting` after it. */
export function taskTimeMs(leftMs: number, waiting: number): number {
  return leftMs - Math.min(leftMs / 2, waiting * RESERVED_MS_PER_TASK);
}

export function outOfTimeReason(
  budgetMs: number,
  stage: 'before the check started' | 'while reading the history' | 'during the check',
): string {
  return `the time budget ran out ${stage}; raise or omit --budget ${formatDuration(budgetMs)}`;
}
