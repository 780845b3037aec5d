// What of regional-kv can be set, and what it promises then.

import type { JsonObject } from '../../src/base/json.ts';
import type { Assumption, Promises, SystemOption } from '../../src/system/system.ts';
import { KV_OPTIONS } from '../kv/settings.ts';
import { numbersOf } from '../option-values.ts';
import { REPLICA_OPTIONS } from '../raft/replica/settings.ts';

export const REGIONAL_KV_OPTIONS: readonly SystemOption[] = [
  {
    name: 'reads',
    summary:
      'reads of global keys; bounded: local if fresh enough; clock: the same, using synchronised clocks',
    default: 'global',
    choices: ['global', 'bounded', 'clock'],
  },
  {
    name: 'staleMs',
    summary: 'staleness bound',
    default: 500,
    minimum: 1,
  },
  {
    name: 'uncertaintyMs',
    summary: 'maximum clock error for reads=clock',
    default: 10,
  },
  ...REPLICA_OPTIONS,
  ...KV_OPTIONS,
];

export interface Settings {
  readonly reads: 'global' | 'bounded' | 'clock';
  readonly staleMs: number;
  readonly uncertaintyMs: number;
  readonly sessionsMax: number;
}

export function settingsOf(options: JsonObject): Settings {
  const number = numbersOf(REGIONAL_KV_OPTIONS, options);
  return {
    reads: (options['reads'] ?? 'global') as Settings['reads'],
    staleMs: number('staleMs'),
    uncertaintyMs: number('uncertaintyMs'),
    sessionsMax: number('sessionsMax'),
  };
}

/** Who writes through a leader and reads what is near may not even see what it wrote. */
export function promisesOf(options: JsonObject): Promises {
  const { reads, staleMs } = settingsOf(options);
  return reads === 'bounded' ? { consistency: ['read-committed'], maxStaleness: staleMs } : {};
}

export function assumptionsOf(options: JsonObject): readonly Assumption[] {
  const { reads, uncertaintyMs } = settingsOf(options);
  if (reads !== 'clock') return [];
  const that = `clocks are never more than ${uncertaintyMs} ms from real time`;
  return [{ nemeses: ['clock'], that }];
}
