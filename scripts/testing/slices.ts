// Divides the files of the nightly tier into slices of similar duration.

import { readFileSync, writeFileSync } from 'node:fs';
import type { FileResult } from './reports.ts';

/** An average slice then takes about seven minutes, which is what the time limit of CI leaves. */
export const SLICE_COUNT = 48;

/** Seconds by file. Outdated values make the slices uneven, but never leave a file out. */
export type Durations = Readonly<Record<string, number>>;

const DURATIONS_FILE = new URL('durations.json', import.meta.url);
/** Assumed for a new file. Faster files are not recorded. */
const DEFAULT_SECONDS = 5;

/** Gives each file, longest first, to the slice that is shortest so far. */
export function divide(files: readonly string[], durations: Durations): string[][] {
  const secondsOf = (path: string): number => durations[path] ?? DEFAULT_SECONDS;
  const slices = Array.from({ length: SLICE_COUNT }, () => ({ seconds: 0, files: [] as string[] }));
  for (const path of files.toSorted().sort((a, b) => secondsOf(b) - secondsOf(a))) {
    const shortest = slices.reduce((a, b) => (b.seconds < a.seconds ? b : a));
    shortest.seconds += secondsOf(path);
    shortest.files.push(path);
  }
  return slices.map((slice) => slice.files);
}

/** From 1 to `SLICE_COUNT`. */
export function sliceOfCommit(commit: string): number {
  return (Number.parseInt(commit.slice(0, 8), 16) % SLICE_COUNT) + 1;
}

export function readDurations(): Durations {
  return JSON.parse(readFileSync(DURATIONS_FILE, 'utf8'));
}

/** Keeps the recorded durations of those of `files` that did not run or did not pass. */
export function recordDurations(files: readonly string[], results: readonly FileResult[]): void {
  const durations = { ...readDurations() };
  for (const { path, seconds, hasPassed } of results) if (hasPassed) durations[path] = seconds;
  const slow = files.filter((path) => (durations[path] ?? 0) > DEFAULT_SECONDS);
  writeFileSync(DURATIONS_FILE, `${JSON.stringify(durations, slow, 2)}\n`);
}
