// What is left of a search besides the runs that failed: what all of its runs have reached, in
// `runs/searches/<UTC time>-<system>/coverage.json`.

import { mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { HarnessError, messageOf } from '../base/errors.ts';
import { Coverage, type StoredCoverage } from '../coverage/coverage.ts';
import { readStoredJson } from '../run/stored/stored-json.ts';
import { writeRunFile } from '../run/stored/stored-run.ts';

const SEARCHES = 'searches';
/** In the folder of a search. */
export const COVERAGE_FILE = 'coverage.json';

export interface Search {
  /** Version of Ordeal that made it. */
  readonly version: string;
  readonly system: string;
  /** ISO 8601, UTC. */
  readonly startedAt: string;
  /** Names of the folders of those of its runs that are stored. */
  readonly kept: readonly string[];
  readonly coverage: Coverage;
}

/** Returns its folder. Throws a `HarnessError` where it cannot be written. */
export function storeSearch(out: string, search: Search): string {
  const name = `${search.startedAt.replaceAll(':', '')}-${search.system}`;
  const folder = join(resolve(out), SEARCHES, name);
  try {
    mkdirSync(folder, { recursive: true });
  } catch (cause) {
    throw new HarnessError({ message: `cannot create ${folder}: ${messageOf(cause)}`, cause });
  }
  writeRunFile(folder, COVERAGE_FILE, { format: 1, ...search });
  return folder;
}

/** Throws an `InputError` that says what is wrong with the file. */
export function readSearch(folder: string): Search {
  const stored = readStoredJson(join(folder, COVERAGE_FILE), 'coverage');
  const search = stored as Omit<Search, 'coverage'> & { readonly coverage: StoredCoverage };
  return { ...search, coverage: Coverage.of(search.coverage) };
}
