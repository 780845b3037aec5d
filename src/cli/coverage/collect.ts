// Finds what runs, campaigns and searches have reached, below the folders that were named. A run
// that a campaign or a search has stored is counted once.

import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { InputError } from '../../base/errors.ts';
import { readJournal } from '../../campaign/journal.ts';
import type { Attempt } from '../../campaign/types.ts';
import { readCode, type StoredCode } from '../../coverage/code/stored-code.ts';
import { Coverage } from '../../coverage/coverage.ts';
import { type Sightings, sightingsOf } from '../../coverage/sightings.ts';
import { findRun, isRun, readStoredRun } from '../../run/stored/stored-run.ts';
import { COVERAGE_FILE, readSearch } from '../../search/stored-search.ts';

export interface Collected {
  /** By system. */
  readonly systems: ReadonlyMap<string, Coverage>;
  /** Of the runs and searches that recorded code coverage. */
  readonly code: readonly StoredCode[];
  /** Runs that say nothing of what they reached: of older versions, or ended before they could. */
  readonly silent: number;
  /** What is wrong with those that cannot be read. */
  readonly problems: readonly string[];
}

/** How deep runs lie below the folder of all of them, at most. */
const DEPTH = 3;

const JOURNAL = 'journal.jsonl';

/**
 * `names`: folders, `latest` or the ends of names of runs; none: all below `out`. Throws an
 * `InputError` where one of them is no such thing, or holds none.
 */
export function collectCoverage(out: string, names: readonly string[]): Collected {
  const found =
    names.length === 0 ? placesIn(resolve(out)) : names.flatMap((name) => find(out, name));
  const places = new Set(found);
  const collector = new Collector();
  // Runs last: what others have counted is known by then.
  for (const place of places) if (!isRun(place)) collector.read(place);
  for (const place of places) if (isRun(place)) collector.read(place);
  return collector;
}

function find(out: string, name: string): readonly string[] {
  const folder = [resolve(name), resolve(out, name)].find(isFolder);
  return folder === undefined ? [findRun(out, name)] : placesIn(folder);
}

function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

function placesIn(folder: string): readonly string[] {
  const places = isFolder(folder) ? placesBelow(folder, DEPTH) : [];
  if (places.length > 0) return places;
  throw new InputError({
    message: `${folder} contains no runs, campaigns or searches`,
    hint: 'pass a directory written by `ordeal run`, `ordeal campaign` or `ordeal hunt`',
  });
}

function placesBelow(folder: string, depth: number): readonly string[] {
  const isPlace = [JOURNAL, COVERAGE_FILE].some((file) => existsSync(join(folder, file)));
  if (isPlace || isRun(folder)) return [folder];
  if (depth === 0) return [];
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .sort()
    .flatMap((name) => placesBelow(join(folder, name), depth - 1));
}

class Collector implements Collected {
  readonly systems = new Map<string, Coverage>();
  readonly problems: string[] = [];
  readonly code: StoredCode[] = [];
  silent = 0;
  /** Names of folders of runs that are counted already. */
  readonly #counted = new Set<string>();
  /** Attempts that are counted already, and whether that was from a copy. */
  readonly #attempts = new Map<string, boolean>();

  /** One that cannot be read keeps no other from being counted. */
  read(place: string): void {
    try {
      if (existsSync(join(place, JOURNAL))) this.#campaign(join(place, JOURNAL));
      else if (existsSync(join(place, COVERAGE_FILE))) this.#search(place);
      else if (!this.#counted.has(basename(place))) this.#run(place);
      const code = readCode(place);
      if (code !== null) this.code.push(code);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      this.problems.push(error.message);
    }
  }

  #run(directory: string): void {
    const { test, results } = readStoredRun(directory);
    this.#add(test.spec.system, results === null ? {} : sightingsOf(results));
  }

  #campaign(path: string): void {
    for (const line of readJournal(path)?.lines ?? []) {
      if (line.type !== 'end' || line.attempt.end.kind !== 'judged') continue;
      if (this.#isRepeated(line.cell, line.attempt)) continue;
      const { directory, end } = line.attempt;
      if (directory !== null) this.#counted.add(basename(directory));
      // The id of a cell begins with its system.
      const system = line.cell.split('/')[0] as string;
      if (end.hunt !== undefined) this.#of(system).append(Coverage.of(end.hunt.coverage));
      else if (end.spec === undefined) this.#add(system, end.sightings ?? {});
    }
  }

  /** `--resume` copies another version's attempts into a new journal; each counts once. */
  #isRepeated(cell: string, { directory, durationMs, version }: Attempt): boolean {
    const key = JSON.stringify([cell, directory, durationMs]);
    const isCopy = version !== undefined;
    const wasCopy = this.#attempts.get(key);
    this.#attempts.set(key, isCopy);
    return wasCopy !== undefined && (isCopy || wasCopy);
  }

  #search(folder: string): void {
    const { system, kept, coverage } = readSearch(folder);
    for (const name of kept) this.#counted.add(name);
    this.#of(system).append(coverage);
  }

  #add(system: string, sightings: Sightings): void {
    if (Object.keys(sightings).length === 0) this.silent++;
    else this.#of(system).add(sightings);
  }

  #of(system: string): Coverage {
    const coverage = this.systems.get(system) ?? new Coverage();
    this.systems.set(system, coverage);
    return coverage;
  }
}
