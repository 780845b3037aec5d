// What of load-balancer can be set.

import type { JsonObject } from '../../src/base/json.ts';
import type { SystemOption } from '../../src/system/system.ts';
import { numbersOf } from '../option-values.ts';
import { SCHEMES, type Scheme } from './schemes.ts';

export const LOAD_BALANCER_OPTIONS: readonly SystemOption[] = [
  {
    name: 'scheme',
    summary: 'balancing algorithm',
    default: 'round-robin',
    choices: SCHEMES,
    drawn: SCHEMES,
  },
  {
    name: 'workMs',
    summary: 'time per request',
    default: 5,
    minimum: 1,
    drawn: { minimum: 1, maximum: 10 },
  },
  {
    name: 'checkMs',
    summary: 'health check interval',
    default: 100,
    minimum: 10,
    drawn: { minimum: 50, maximum: 300 },
  },
  {
    name: 'patienceMs',
    summary: 'timeout before retrying on another node',
    default: 200,
    minimum: 1,
    drawn: { minimum: 100, maximum: 500 },
  },
];

export interface Settings {
  readonly scheme: Scheme;
  readonly workMs: number;
  readonly checkMs: number;
  readonly patienceMs: number;
}

export function settingsOf(options: JsonObject): Settings {
  const number = numbersOf(LOAD_BALANCER_OPTIONS, options);
  return {
    scheme: (options['scheme'] ?? 'round-robin') as Scheme,
    workMs: number('workMs'),
    checkMs: number('checkMs'),
    patienceMs: number('patienceMs'),
  };
}
