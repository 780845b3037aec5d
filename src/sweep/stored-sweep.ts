// Reads the results that a sweep has stored.

import { join } from 'node:path';
import { parseStoredJson } from '../run/stored-json.ts';
import type { SweepResults } from './types.ts';

export const SWEEP_FILE = 'sweep.json';

export function readSweep(directory: string): SweepResults {
  return parseStoredJson(join(directory, SWEEP_FILE)) as SweepResults;
}
