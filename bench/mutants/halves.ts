// The two lists of mutants, and what is known about each mutant.

import { join } from 'node:path';

/** The gate is developed with the first. The second runs only to measure a finished gate. */
export const HALVES = ['development', 'unseen'] as const;

/** A mutant with one of these results does not count. Any other result names its harm. */
export const FAILS_WITHOUT_FAULTS = 'fails without faults';
export const NO_HARM = 'no harm seen';

export interface Half {
  readonly seed: number;
  /** By id, its result. Null until it has run. */
  readonly mutants: Record<string, string | null>;
}

export function pathOf(half: string): string {
  return join(import.meta.dirname, `${half}.json`);
}

export function counts(result: string | null | undefined): boolean {
  return typeof result === 'string' && result !== FAILS_WITHOUT_FAULTS && result !== NO_HARM;
}
