// What of primary-backup can be set, and what it promises then.

import type { JsonObject } from '../../src/base/json.ts';
import type { Promises, SystemOption } from '../../src/system/system.ts';
import { KV_OPTIONS } from '../kv/settings.ts';
import { numbersOf } from '../option-values.ts';
import { REPLICA_OPTIONS } from '../raft/replica/settings.ts';
import { JOURNAL_OPTIONS } from '../wire/journal-options.ts';
import { BEATS_UNTIL_SILENT } from './silence.ts';

export const PRIMARY_BACKUP_OPTIONS: readonly SystemOption[] = [
  {
    name: 'backups',
    summary: 'asynchronous: the primary does not wait for backups, so a failover can lose writes',
    default: 'synchronous',
    choices: ['synchronous', 'asynchronous'],
  },
  {
    name: 'lagMax',
    summary: 'maximum replication lag, in operations',
    default: 100,
    minimum: 1,
    drawn: { minimum: 10, maximum: 100 },
  },
  {
    name: 'silenceMs',
    summary: 'timeout before a silent node is dropped',
    default: 400,
    minimum: 1,
    drawn: { minimum: 200, maximum: 1_000 },
  },
  {
    name: 'detector',
    summary: 'failure detector; accrual also uses the regularity of past heartbeats',
    default: 'heartbeat',
    choices: ['heartbeat', 'accrual'],
    drawn: ['heartbeat', 'accrual'],
  },
  {
    name: 'phiMax',
    summary: 'suspicion threshold φ of the accrual detector',
    default: 8,
    drawn: { minimum: 4, maximum: 12 },
  },
  ...KV_OPTIONS,
  ...REPLICA_OPTIONS,
  ...JOURNAL_OPTIONS,
];

export interface Settings {
  readonly isSynchronous: boolean;
  readonly lagMax: number;
  readonly heartbeatMs: number;
  /** Null where silence is all that counts. */
  readonly phiMax: number | null;
  readonly sessionsMax: number;
}

/** Throws where an option is not what it is declared to be. */
export function settingsOf(options: JsonObject): Settings {
  const number = numbersOf(PRIMARY_BACKUP_OPTIONS, options);
  return {
    isSynchronous: options['backups'] !== 'asynchronous',
    lagMax: number('lagMax'),
    heartbeatMs: number('silenceMs') / BEATS_UNTIL_SILENT,
    phiMax: options['detector'] === 'accrual' ? number('phiMax') : null,
    sessionsMax: number('sessionsMax'),
  };
}

/** What a fail-over loses may have been read: as if the transaction that wrote it had aborted. */
export function promisesOf(options: JsonObject): Promises {
  return settingsOf(options).isSynchronous ? {} : { consistency: ['read-uncommitted'] };
}
