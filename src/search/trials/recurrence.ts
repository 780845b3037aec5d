// How often the plan of a stored run showed a finding when it was repeated.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { InputError } from '../../base/errors.ts';
import { expectedError } from '../../base/host/system-error.ts';
import type { Proportion } from '../../base/proportion.ts';
import { parseStoredJson } from '../../run/stored/stored-json.ts';
import { writeRunFile } from '../../run/stored/stored-run.ts';

const RECURRENCE_FILE = 'recurrence.json';

/** The trials of one command. See `rateOfTrials`. */
export interface Recurrence extends Proportion {
  /** The id of the finding. */
  readonly id: string;
  readonly source: 'shrink' | 'replay' | 'sweep' | 'verify';
}

/**
 * Adds a measurement to the run in `directory`. Leave out the trials for which the plan was chosen
 * among others, because they overstate its rate. Throws a `HarnessError` if it cannot be written.
 */
export function recordRecurrence(directory: string, { id, source, hits, of }: Recurrence): void {
  if (of === 0) return;
  writeRunFile(directory, RECURRENCE_FILE, [...readAll(directory), { id, source, hits, of }]);
}

/** For a run that an earlier command stored, which may be read-only. */
export function recordOrWarn(
  directory: string,
  recurrence: Recurrence,
  warn: (text: string) => void,
): void {
  try {
    recordRecurrence(directory, recurrence);
  } catch (thrown) {
    const error = expectedError(thrown);
    if (error === null) throw thrown;
    warn(`the measured rate was not saved: ${error.message}`);
  }
}

/** The oldest first. Throws an `InputError` if the file is damaged. */
export function readRecurrences(directory: string, id: string): readonly Recurrence[] {
  return readAll(directory).filter((each) => each.id === id);
}

function readAll(directory: string): readonly Recurrence[] {
  const path = join(directory, RECURRENCE_FILE);
  if (!existsSync(path)) return [];
  const stored = parseStoredJson(path);
  if (Array.isArray(stored) && stored.every(isRecurrence)) return stored;
  throw new InputError({
    message: `${path}: expected a list of measurements, each with id, source, hits and of`,
    hint: 'the file is corrupt or was edited; remove it to discard the measured rates',
  });
}

function isRecurrence(value: unknown): value is Recurrence {
  const { id, source, hits = -1, of = 0 } = (value ?? {}) as Partial<Recurrence>;
  const hasCounts = [hits, of].every(Number.isSafeInteger) && hits >= 0 && hits <= of;
  return typeof id === 'string' && typeof source === 'string' && hasCounts;
}
