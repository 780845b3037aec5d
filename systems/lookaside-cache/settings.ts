// What of lookaside-cache can be set, and what it promises then.

import type { JsonObject } from '../../src/base/json.ts';
import type { Promises, SystemOption } from '../../src/system/system.ts';
import { numbersOf } from '../option-values.ts';
import { JOURNAL_OPTIONS } from '../wire/journal-options.ts';

export const LOOKASIDE_CACHE_OPTIONS: readonly SystemOption[] = [
  {
    name: 'staleMs',
    summary: 'staleness bound',
    default: 500,
    minimum: 20,
  },
  {
    name: 'leaseMs',
    summary: 'how long other clients wait for a fetch in progress',
    default: 200,
    minimum: 1,
    drawn: { minimum: 50, maximum: 1_000 },
  },
  {
    name: 'fetchMs',
    summary: 'the store’s read latency',
    default: 5,
    drawn: { minimum: 1, maximum: 20 },
  },
  ...JOURNAL_OPTIONS,
];

export interface Settings {
  readonly staleMs: number;
  readonly leaseMs: number;
  readonly fetchMs: number;
}

export function settingsOf(options: JsonObject): Settings {
  const number = numbersOf(LOOKASIDE_CACHE_OPTIONS, options);
  return { staleMs: number('staleMs'), leaseMs: number('leaseMs'), fetchMs: number('fetchMs') };
}

export function promisesOf(options: JsonObject): Promises {
  return { maxStaleness: settingsOf(options).staleMs };
}
