// What jobs do with their records: the two functions that a user of MapReduce writes (Dean and
// Ghemawat 2004, section 2). Between them keys are sorted, so `sort` has nothing left to do.

import type { Json } from '../../src/base/json.ts';
import type { Key } from './keys.ts';

export interface Code {
  /** The key of a record. Throws where the record is nothing to it. */
  map(record: Json): Key;
  /** `keys` are sorted, and all that are equal are there. */
  reduce(keys: readonly Key[]): readonly Json[];
}

export const CODE: ReadonlyMap<string, Code> = new Map<string, Code>([
  ['word-count', { map: wordOf, reduce: count }],
  ['sort', { map: numberOf, reduce: (numbers) => numbers }],
]);

function wordOf(record: Json): string {
  if (typeof record === 'string') return record;
  throw new Error(`${JSON.stringify(record)} is not a word`);
}

function numberOf(record: Json): number {
  if (typeof record === 'number') return record;
  throw new Error(`${JSON.stringify(record)} is not a number`);
}

function count(words: readonly Key[]): readonly Json[] {
  const counts = new Map<Key, number>();
  for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
  return [...counts];
}
