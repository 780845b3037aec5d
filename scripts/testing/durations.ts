// The recorded seconds of test files, by which a landing is planned.

import { readFileSync, writeFileSync } from 'node:fs';
import { isEndToEnd, type Lane, laneOf } from './file-groups.ts';
import { isNightlyFile, testFiles } from './tier-files.ts';

/** One run of a test file. */
export interface Task {
  readonly path: string;
  readonly tier: 'full' | 'nightly';
  /** If present, only the tests that have one of these texts in their title run. */
  readonly titles?: readonly string[];
}

/**
 * - `selected`: the tests that features.ts selects by title.
 * - `full`: the whole file in the full tier.
 * - `nightly`: the whole file in the nightly tier, if that does more.
 * - `estimated`: stands in for a file with all its tests until that is recorded, as after a split.
 */
type Section = 'selected' | 'full' | 'nightly' | 'estimated';

export type Durations = Record<Section, Record<string, number>> & {
  /** `npm test`, with its type check, lint and build. */
  fastTier: number;
};

const FILE = new URL('durations.json', import.meta.url);
/** Assumed for a file without a record. Most unit tests take less, and are not recorded. */
const DEFAULT_SECONDS = 3;

export const durations: Durations = JSON.parse(readFileSync(FILE, 'utf8'));

/** The task that runs every test of a file, with all seeds. */
export function wholeFile(path: string): Task {
  return { path, tier: isNightlyFile(path) ? 'nightly' : 'full' };
}

/** Without a record of the task itself, that of a larger part of its file is an upper bound. */
export function recordedSeconds({ path, tier, titles }: Task): number | undefined {
  const { selected, full, nightly, estimated } = durations;
  const own = titles === undefined ? full[path] : (selected[path] ?? full[path]);
  return (tier === 'full' ? own : undefined) ?? nightly[path] ?? estimated[path];
}

export function secondsOf(task: Task): number {
  return recordedSeconds(task) ?? Math.max(durations.full[task.path] ?? 0, DEFAULT_SECONDS);
}

export function secondsInLane(tasks: readonly Task[], lane: Lane): number {
  return tasks.reduce((sum, task) => sum + (laneOf(task.path) === lane ? secondsOf(task) : 0), 0);
}

/** Keeps the records of the other files, if these still exist. */
export function recordDurations(measured: ReadonlyMap<Task, number>, fastTier?: number): void {
  const updated = { ...structuredClone(durations), fastTier: fastTier ?? durations.fastTier };
  for (const [{ path, tier, titles }, seconds] of measured) {
    const whole = wholeFile(path).tier;
    const section = titles ? 'selected' : tier === 'nightly' ? whole : tier;
    updated[section][path] = Math.max(1, seconds);
    if (seconds <= DEFAULT_SECONDS && !isEndToEnd(path)) delete updated[section][path];
    if (section === whole) delete updated.estimated[path];
  }
  const keys = [...Object.keys(updated), ...testFiles()];
  writeFileSync(FILE, `${JSON.stringify(updated, keys, 2)}\n`);
}
