// A replica's settings, read from `env.options`.

import type { JsonObject } from '../../../src/base/json.ts';
import type { SystemOption } from '../../../src/system/system.ts';
import { numbersOf } from '../../option-values.ts';

export interface ReplicaSettings {
  readonly tickMs: number;
  readonly heartbeatTicks: number;
  readonly electionTicks: number;
  /**
   * A snapshot is taken after this many entries, or as many as the state has items, whichever is
   * more.
   */
  readonly snapshotEntries: number;
  /** Entries kept before a snapshot, for followers that are only a little behind. */
  readonly keepEntries: number;
  readonly entriesPerMessageMax: number;
  readonly inflightMax: number;
  /** Commands in the log of a leader and not committed; more are refused. */
  readonly uncommittedMax: number;
}

const TICKS_PER_HEARTBEAT = 2;

/** What of a replica can be set; every system that stands on it has these options. */
export const REPLICA_OPTIONS: readonly SystemOption[] = [
  {
    name: 'heartbeatMs',
    summary: 'heartbeat interval',
    default: 50,
    minimum: 1,
    drawn: { minimum: 20, maximum: 50 },
  },
  {
    name: 'electionTimeoutMs',
    summary: 'minimum election timeout; up to twice as long',
    default: 300,
    minimum: 1,
    drawn: { minimum: 300, maximum: 900 },
  },
  {
    name: 'snapshotEntries',
    summary: 'log entries between snapshots',
    default: 500,
    minimum: 1,
    drawn: { minimum: 5, maximum: 500 },
  },
  {
    name: 'keepEntries',
    summary: 'entries kept before a snapshot for lagging followers',
    default: 100,
    minimum: 1,
    drawn: { minimum: 1, maximum: 100 },
  },
  {
    name: 'entriesPerMessage',
    summary: 'maximum entries per message',
    default: 256,
    minimum: 1,
    drawn: { minimum: 8, maximum: 256 },
  },
  {
    name: 'messagesInFlight',
    summary: 'maximum unacknowledged appends per follower',
    default: 8,
    minimum: 1,
    drawn: { minimum: 2, maximum: 8 },
  },
];

/** Throws where an option is not what it is declared to be. */
export function readSettings(options: JsonObject): ReplicaSettings {
  const number = numbersOf(REPLICA_OPTIONS, options);
  const tickMs = number('heartbeatMs') / TICKS_PER_HEARTBEAT;
  return {
    tickMs,
    heartbeatTicks: TICKS_PER_HEARTBEAT,
    electionTicks: Math.max(
      TICKS_PER_HEARTBEAT + 1,
      Math.round(number('electionTimeoutMs') / tickMs),
    ),
    snapshotEntries: number('snapshotEntries'),
    keepEntries: number('keepEntries'),
    entriesPerMessageMax: number('entriesPerMessage'),
    inflightMax: number('messagesInFlight'),
    uncommittedMax: 4096,
  };
}
