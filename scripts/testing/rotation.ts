// The rotation runs every test that a landing otherwise leaves out. Each lane goes through its files
// in alphabetical order, one turn per landing. The committed cursor names files and not positions,
// so that new files and new durations cannot make it skip one.

import { readFileSync } from 'node:fs';
import { onDisk } from '../../test/support/imports.ts';
import { TURN_SECONDS } from './budget.ts';
import { secondsOf, type Task, wholeFile } from './durations.ts';
import { featureTasks } from './feature-tasks.ts';
import { LANES, type Lane, laneOf } from './file-groups.ts';
import { changedFiles, landedCommit, resolveCommit } from './git.ts';
import { hasSlowTests, isNightlyFile, testFiles } from './tier-files.ts';

export const CURSOR_FILE = 'scripts/testing/rotation.json';

/** The files that sort after `after`, up to and including `last`. */
export interface Turn {
  readonly after: string;
  readonly last: string;
}

export interface Cursor extends Readonly<Record<Lane, Turn>> {
  /** The previous landing. Changes since this commit select the variants. */
  readonly base: string;
}

export function readCursor(): Cursor {
  return JSON.parse(readFileSync(onDisk(CURSOR_FILE), 'utf8'));
}

/** Every file that neither `npm test` nor a feature runs completely, in order. */
export function rotatedTasks(): Task[] {
  const whole = featureTasks().flatMap(({ path, titles }) => (titles ? [] : path));
  return testFiles()
    .filter((path) => isNightlyFile(path) || (hasSlowTests(path) && !whole.includes(path)))
    .map(wholeFile);
}

export function tasksAt(cursor: Cursor, tasks: readonly Task[]): Task[] {
  return tasks.filter(({ path }) => {
    const { after, last } = cursor[laneOf(path)];
    return path > after && path <= last;
  });
}

export function advance(cursor: Cursor, tasks: readonly Task[]): Cursor {
  const turns = LANES.map((lane) => {
    const own = tasks.filter(({ path }) => laneOf(path) === lane);
    return [lane, nextTurn(cursor[lane], own, TURN_SECONDS[lane])];
  });
  return { ...cursor, ...Object.fromEntries(turns) };
}

/** A file that is longer than `secondsMax` gets a turn of its own. */
function nextTurn(previous: Turn, tasks: readonly Task[], secondsMax: number): Turn {
  const after = tasks.some(({ path }) => path > previous.last) ? previous.last : '';
  let last = after;
  let seconds = 0;
  for (const task of tasks.filter(({ path }) => path > after)) {
    seconds += secondsOf(task);
    if (seconds > secondsMax && last !== after) break;
    last = task.path;
  }
  return { after, last };
}

/** Whether this checkout has commits to land, but still the cursor of the previous landing. */
export function isCursorStale(cwd: string): boolean {
  const landed = landedCommit(cwd);
  if (landed === null || landed === resolveCommit(cwd, 'HEAD')) return false;
  return changedFiles(cwd, landed)?.includes(CURSOR_FILE) === false;
}
