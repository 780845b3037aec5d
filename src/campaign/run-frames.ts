// Carries a shard's failing runs and its sweeps in its log, so that no shared storage is needed.

import { mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { LIMITS } from '../base/input/limits.ts';
import { readBytes } from '../base/input/read-file.ts';
import { isSweep } from '../sweep/stored/find-sweep.ts';
import { readSweep } from '../sweep/stored/stored-sweep.ts';
import { gateOf } from '../verdict/status.ts';
import { frameBlob, unframeBlob } from './blob-frames.ts';
import { gateCell } from './cell-gate.ts';
import type { CellResult, PlannedCell } from './types.ts';

/** File contents by relative path, with one character for each byte. */
type RunFiles = Readonly<Record<string, string>>;

interface CarriedRun {
  /** As in the shard's blob. */
  readonly directory: string;
  readonly files: RunFiles;
}

/** Kubernetes rotates a log at 10 MiB by default, and then serves only the newest part. */
const LOG_BYTES_MAX = 6_000_000;
/** Limits the memory for one run, which is read whole before its size in the log is known. */
const RUN_BYTES_MAX = 48_000_000;
/** Limits how many runs are read and encoded. One run of each distinct failure comes first. */
const RUNS_MAX = 20;

/**
 * The directories of failing runs. One run of each distinct failure comes first, and real-time runs
 * precede simulations, which can be reproduced anywhere.
 */
export function failingRuns(
  cells: readonly PlannedCell[],
  results: readonly CellResult[],
  today: string,
): readonly string[] {
  const cellsById = new Map(cells.map((cell) => [cell.id, cell]));
  const seen = new Set<string>();
  const runs: { directory: string; rank: number }[] = [];
  for (const result of results) {
    const cell = cellsById.get(result.id);
    if (cell === undefined) continue;
    for (const { status, signature, gated, telling } of gateCell(cell, result, today).ways) {
      if (gateOf(status) === 'valid' || !telling?.directory) continue;
      const failure = `${cell.spec.runtime} ${signature} ${gated?.id}`;
      const rank = (seen.has(failure) ? 2 : 0) + (cell.spec.runtime === 'sim' ? 1 : 0);
      runs.push({ directory: telling.directory, rank });
      seen.add(failure);
    }
  }
  return runs.sort((a, b) => a.rank - b.rank).map(({ directory }) => directory);
}

/** The failing runs, and then the sweeps that passed, whose reports show what they covered. */
export function carriedRuns(
  cells: readonly PlannedCell[],
  results: readonly CellResult[],
  today: string,
): readonly string[] {
  const sweeps = new Set(cells.flatMap(({ id, sweep }) => (sweep === undefined ? [] : id)));
  const swept = results
    .flatMap((result) => (result.ran && sweeps.has(result.id) ? result.attempts : []))
    .flatMap(({ directory }) => directory ?? []);
  return [...new Set([...failingRuns(cells, results, today), ...swept])];
}

/** Log lines for as many of these runs below `out` as fit. */
export function frameRuns(out: string, directories: readonly string[]): readonly string[] {
  let bytesLeft = LOG_BYTES_MAX;
  return directories.slice(0, RUNS_MAX).flatMap((directory, index) => {
    const path = resolve(out, directory);
    for (const folders of selectionsOf(path)) {
      const files = readRunFiles(path, folders);
      if (files === null) continue;
      const lines = frameBlob(JSON.stringify({ directory, files }), `ordeal-run-${index}`);
      const bytes = lines.reduce((sum, line) => sum + line.length, 0);
      if (bytes > bytesLeft) continue;
      bytesLeft -= bytes;
      return lines;
    }
    return [];
  });
}

/**
 * The lists of subdirectories to try, longest first; null means all. A sweep has hundreds of runs,
 * but its report links only to those that did not pass.
 */
function selectionsOf(directory: string): readonly (readonly string[] | null)[] {
  if (!isSweep(directory)) return [null];
  try {
    const { violations, runs } = readSweep(directory);
    const invalid = violations.map(({ run }) => run);
    const unknown = runs.flatMap((run) => (run.verdict === 'unknown' ? run.directory : []));
    return [[...invalid, ...unknown], invalid, invalid.slice(0, 1), []];
  } catch {
    // An unreadable sweep must not cost the shard its blob.
    return [null];
  }
}

/** The intact runs in a log, by their directory in the shard's blob. */
export function unframeRuns(log: string): ReadonlyMap<string, RunFiles> {
  const runs = new Map<string, RunFiles>();
  for (const mark of new Set(log.match(/ordeal-run-\d+(?= 1\/)/g))) {
    try {
      const { directory, files } = JSON.parse(unframeBlob(log, mark, mark) ?? '') as CarriedRun;
      const escapes = Object.keys(files).some((name) => name.split(/[/\\]/).includes('..'));
      if (!escapes) runs.set(directory, files);
    } catch {
      // The verdict is in the blob, and the caller reports the runs that did not arrive.
    }
  }
  return runs;
}

export function writeRunFiles(directory: string, files: RunFiles): void {
  for (const [name, content] of Object.entries(files)) {
    const path = join(directory, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content, 'latin1');
  }
}

/** Null if the run is too large or unreadable, which must not cost the shard its blob. */
function readRunFiles(directory: string, folders: readonly string[] | null): RunFiles | null {
  const files: Record<string, string> = {};
  let bytes = 0;
  try {
    for (const name of readdirSync(directory, { recursive: true, encoding: 'utf8' })) {
      const [top = name] = name.split(sep);
      if (top !== name && folders !== null && !folders.includes(top)) continue;
      const stats = statSync(join(directory, name));
      if (!stats.isFile()) continue;
      bytes += stats.size;
      if (bytes > RUN_BYTES_MAX) return null;
      files[name] = readBytes(join(directory, name), LIMITS.stored).toString('latin1');
    }
  } catch {
    return null;
  }
  return files;
}
