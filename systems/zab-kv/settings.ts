// What of zab-kv can be set, and what it promises then.

import type { JsonObject } from '../../src/base/json.ts';
import type { Promises, SystemOption } from '../../src/system/system.ts';
import { KV_OPTIONS, LOCK_OPTIONS } from '../kv/settings.ts';
import { numbersOf } from '../option-values.ts';

export const ZAB_KV_OPTIONS: readonly SystemOption[] = [
  {
    name: 'reads',
    summary: 'synced: a sync precedes each read; local: a node returns its local state',
    default: 'synced',
    choices: ['synced', 'local'],
  },
  {
    name: 'heartbeatMs',
    summary: 'heartbeat interval',
    default: 50,
    minimum: 1,
    drawn: { minimum: 20, maximum: 50 },
  },
  {
    name: 'patienceMs',
    summary: 'heartbeat timeout',
    default: 300,
    minimum: 1,
    drawn: { minimum: 300, maximum: 900 },
  },
  {
    name: 'snapshotEntries',
    summary: 'transactions between snapshots',
    default: 100,
    minimum: 1,
    drawn: { minimum: 5, maximum: 200 },
  },
  ...KV_OPTIONS,
  ...LOCK_OPTIONS,
];

export interface Settings {
  readonly reads: 'synced' | 'local';
  readonly heartbeatMs: number;
  readonly patienceMs: number;
  readonly snapshotEntries: number;
  readonly sessionsMax: number;
}

export function settingsOf(options: JsonObject): Settings {
  const number = numbersOf(ZAB_KV_OPTIONS, options);
  return {
    reads: readsOf(options),
    heartbeatMs: number('heartbeatMs'),
    patienceMs: number('patienceMs'),
    snapshotEntries: number('snapshotEntries'),
    sessionsMax: number('sessionsMax'),
  };
}

/** Hunt et al. 2010, section 2.3: writes are linearizable, and each client sees them in order. */
export const promisesOf = (options: JsonObject): Promises =>
  readsOf(options) === 'local' ? { consistency: ['sequential'] } : {};

const readsOf = (options: JsonObject): Settings['reads'] =>
  (options['reads'] ?? 'synced') as Settings['reads'];
