// Public bugs of database libraries. A name ends with the number of the issue or pull request.

import type { Symptom } from '../support/core-sweep.ts';

export interface PublicBug {
  readonly library: string;
  readonly buggy: string;
  readonly fixed: string;
  /** The directory with its Compose file and checks. */
  readonly database: 'postgres' | 'redis';
  /** Its program in `apps`. The default is the bug's name. */
  readonly app?: string;
  /** The default is `always`, under which a crash is not a violation. */
  readonly restart?: 'no';
  readonly symptom: Symptom;
}

const BROKEN_CONNECTION = ['lost-request', 'lost-reply', 'clean-close'] as const;
const STOPPED_WORKER = /^(stored\/lost-effect|recovery\/stalled)/;

export const BUGS: Readonly<Record<string, PublicBug>> = {
  // A connection in use has no `error` listener, so the process exits when it breaks.
  'typeorm-5999': {
    library: 'typeorm',
    buggy: '0.2.24',
    fixed: '0.2.45',
    database: 'postgres',
    restart: 'no',
    symptom: {
      signature: /^recovery\/crashed/,
      effects: ['idle-drop', 'outage', ...BROKEN_CONNECTION],
    },
  },
  // A failed BEGIN leaks its connection. Only prereleases have the fix; 0.45.4 does not.
  'drizzle-orm-6023': {
    library: 'drizzle-orm',
    buggy: '0.45.2',
    fixed: '1.0.0-rc.5-ab785fc',
    database: 'postgres',
    symptom: {
      signature: /^recovery\//,
      effects: ['repeated-loss', 'repeated-error'],
      call: /^BEGIN/,
    },
  },
  // After a ROLLBACK times out, the connection returns to the pool with its transaction open.
  'sequelize-14535': {
    library: 'sequelize',
    buggy: '6.20.0',
    fixed: '6.20.1',
    database: 'postgres',
    symptom: { signature: /^whole\//, effects: ['late-reply'], call: /^INSERT INTO orders/ },
  },
  // The rest of a transaction runs in a new session after its connection was dropped.
  'postgres-1216': {
    library: 'postgres',
    buggy: '3.4.9',
    fixed: '4.4.0',
    database: 'postgres',
    symptom: { signature: /^whole\//, effects: ['idle-drop'] },
  },
  // After part of a pipeline's replies, later replies go to the wrong commands.
  'ioredis-800': {
    library: 'ioredis',
    buggy: '4.6.2',
    fixed: '5.11.1',
    database: 'redis',
    symptom: { signature: /^recovery\//, effects: ['partial-reply'] },
  },
  // A command that is not resent after a reconnection never settles.
  'ioredis-2193': {
    library: 'ioredis',
    buggy: '5.11.1',
    fixed: '6.2.0',
    database: 'redis',
    symptom: { signature: /^recovery\/unanswered/, effects: BROKEN_CONNECTION, call: /^SADD/ },
  },
  // During a long outage, the worker's watchdog cancels the reconnection.
  'bullmq-4585': {
    library: 'bullmq',
    buggy: '6.1.2',
    fixed: '6.3.3',
    database: 'redis',
    app: 'bullmq',
    symptom: { signature: STOPPED_WORKER, effects: ['outage'] },
  },
  // An error reply, as in a failover, ends the worker's loop. Version 1.40.0 has the fix, but the
  // loop of its QueueScheduler still ends in the same way.
  'bullmq-648': {
    library: 'bullmq',
    buggy: '1.34.2',
    fixed: '6.3.3',
    database: 'redis',
    app: 'bullmq',
    symptom: { signature: STOPPED_WORKER, effects: ['read-only', 'error'] },
  },
};
