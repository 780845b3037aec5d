// What of lookaside-cache can be set, and what it promises then.

import type { JsonObject } from '../../src/base/json.ts';
import type { Promises, SystemOption } from '../../src/system/system.ts';
import { numbersOf } from '../option-values.ts';

export const LOOKASIDE_CACHE_OPTIONS: readonly SystemOption[] = [
  {
    name: 'staleMs',
    summary: 'how old what a cache gives may be',
    default: 500,
    minimum: 20,
  },
  {
    name: 'leaseMs',
    summary: 'how long others wait for whoever fetches a value from the store',
    default: 200,
    minimum: 1,
    drawn: { minimum: 50, maximum: 1_000 },
  },
  {
    name: 'fetchMs',
    summary: 'how long the store takes to give a value',
    default: 5,
    drawn: { minimum: 1, maximum: 20 },
  },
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
