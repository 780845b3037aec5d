// The file `code-coverage.json` in the directory of a run or a search.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { hostTimestamp } from '../../base/clock.ts';
import { readStoredJson } from '../../run/stored/stored-json.ts';
import { writeWholeFile } from '../../run/stored/stored-run.ts';
import type { FileCounts } from './line-counts.ts';

const FILE = 'code-coverage.json';

export interface StoredCode {
  readonly system: string;
  /** ISO 8601, UTC. */
  readonly storedAt: string;
  readonly files: readonly FileCounts[];
}

/** Throws a `HarnessError` if the file cannot be written. */
export function storeCode(directory: string, system: string, files: readonly FileCounts[]): void {
  const stored: StoredCode = { system, storedAt: hostTimestamp(), files };
  writeWholeFile(join(directory, FILE), `${JSON.stringify({ format: 1, ...stored })}\n`);
}

/** Null if there is no such file. Throws an `InputError` if it is malformed. */
export function readCode(directory: string): StoredCode | null {
  const path = join(directory, FILE);
  return existsSync(path) ? (readStoredJson(path, 'code-coverage') as StoredCode) : null;
}
