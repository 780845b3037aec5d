// What of sharded-counter can be set, and what it promises then.

import type { JsonObject } from '../../src/base/json.ts';
import type { Promises, SystemOption } from '../../src/system/system.ts';
import { numbersOf } from '../option-values.ts';
import { SCHEMES, type Scheme } from './schemes.ts';

export const SHARDED_COUNTER_OPTIONS: readonly SystemOption[] = [
  {
    name: 'scheme',
    summary: 'how counts are split and combined',
    default: 'buckets',
    choices: SCHEMES,
  },
  {
    name: 'tellMs',
    summary: 'gossip interval, in schemes that gossip',
    default: 100,
    minimum: 1,
    drawn: { minimum: 50, maximum: 300 },
  },
  {
    name: 'patienceMs',
    summary: 'timeout for reading all buckets',
    default: 400,
    minimum: 1,
    drawn: { minimum: 100, maximum: 1_000 },
  },
];

export interface Settings {
  readonly scheme: Scheme;
  readonly tellMs: number;
  readonly patienceMs: number;
}

export const schemeOf = (options: JsonObject): Scheme => (options['scheme'] ?? 'buckets') as Scheme;

export function settingsOf(options: JsonObject): Settings {
  const number = numbersOf(SHARDED_COUNTER_OPTIONS, options);
  return {
    scheme: schemeOf(options),
    tellMs: number('tellMs'),
    patienceMs: number('patienceMs'),
  };
}

/** Where nodes tell each other in their own time, reads are right only in the end. */
export function promisesOf(options: JsonObject): Promises {
  switch (schemeOf(options)) {
    case 'shards':
    case 'buckets':
      return {};
    case 'g-counter':
      return { workloads: ['g-counter'] };
    default:
      return { workloads: ['pn-counter', 'g-counter'] };
  }
}
