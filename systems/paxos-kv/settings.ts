// What of paxos-kv can be set.

import type { JsonObject } from '../../src/base/json.ts';
import type { SystemOption } from '../../src/system/system.ts';
import { KV_OPTIONS } from '../kv/settings.ts';
import { numbersOf } from '../option-values.ts';

export const PAXOS_KV_OPTIONS: readonly SystemOption[] = [
  {
    name: 'reads',
    summary: 'whether the leader confirms reads with a quorum or relies on its lease',
    default: 'quorum',
    choices: ['quorum', 'lease'],
    drawn: ['quorum', 'lease'],
  },
  {
    name: 'heartbeatMs',
    summary: 'heartbeat interval',
    default: 50,
    minimum: 1,
    drawn: { minimum: 20, maximum: 50 },
  },
  {
    name: 'leaseMs',
    summary: 'leader lease duration',
    default: 300,
    minimum: 1,
    drawn: { minimum: 300, maximum: 900 },
  },
  {
    name: 'snapshotSlots',
    summary: 'slots between snapshots',
    default: 500,
    minimum: 1,
    drawn: { minimum: 5, maximum: 500 },
  },
  ...KV_OPTIONS,
];

export type Settings = ReturnType<typeof settingsOf>;

/** Throws where an option is not what it is declared to be. */
export function settingsOf(options: JsonObject) {
  const number = numbersOf(PAXOS_KV_OPTIONS, options);
  return {
    leaseReads: options['reads'] === 'lease',
    heartbeatMs: number('heartbeatMs'),
    leaseMs: number('leaseMs'),
    snapshotSlots: number('snapshotSlots'),
    sessionsMax: number('sessionsMax'),
  };
}
