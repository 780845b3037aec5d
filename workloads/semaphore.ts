// Clients take one of a semaphore's permits, hold it for a while and give it back. Counterpart: the
// semaphore tests of jepsen's hazelcast suite.

import { permitsChecker } from '../checkers/permits.ts';
import { statsChecker } from '../checkers/stats.ts';
import type { Random } from '../src/base/random.ts';
import type { OperationsOf } from './client-types.ts';
import { lockCycles, type Move, type Stage } from './lock-cycles.ts';
import { acquire, release } from './lock-operations.ts';
import type { Workload } from './workload.ts';

const PERMITS = 2;
/** Semaphores in use at one time at most: they must be fought for. */
const SEMAPHORES_MAX = 2;
const HOLD_MS = 40;
/** Of 100 requests so many wait for their turn. */
const WAITS = 60;

export const semaphore: Workload = {
  name: 'semaphore',
  summary: `semaphores with ${PERMITS} permits; holders never exceed permits`,
  promise: 'a semaphore never has more holders than permits',
  operations: {
    acquire: {
      ...acquire,
      summary: 'requests one permit',
      takes: '`{owner, wait, permits}`: as for locks, plus the semaphore’s number of permits',
      gives: '`{leaseMs}`, if there is a lease',
      refused: 'all permits are taken',
    },
    release: {
      ...release,
      summary: 'releases a permit',
      takes: '`{owner, permits}`',
      refused: 'the owner has no permit',
    },
  } satisfies OperationsOf<'semaphore'>,
  create: ({ random, keys, operationsPerKeyMax }) => ({
    generator: lockCycles({
      random,
      keys: Math.min(keys, SEMAPHORES_MAX),
      requestsPerKeyMax: operationsPerKeyMax,
      begin: beginning,
      proceed: proceeding,
      onKey: () => undefined,
    }),
    final: null,
    checkers: [permitsChecker, statsChecker],
    required: ['acquire', 'release'],
  }),
};

function beginning(random: Random, key: string, owner: string): Move {
  const wait = random.int(100) < WAITS;
  const value = { owner, wait, permits: PERMITS };
  return { op: { f: 'acquire', key, value }, pauseMs: random.exponential(HOLD_MS) };
}

function proceeding(_random: Random, { key, owner }: Stage): Move {
  return { op: { f: 'release', key, value: { owner, permits: PERMITS } } };
}
