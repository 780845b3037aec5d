// Divides `--budget` among the tasks of a check. Searches stop by themselves shortly before a task's
// time ends. Reading and some checkers cannot, so the task's process is killed shortly after it.

import { formatDuration } from '../../../base/duration.ts';

/** The part of a task's time after which its checkers must stop. */
export const CHECKERS_SHARE = 0.9;
export const KILL_DELAY_MS = 500;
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
