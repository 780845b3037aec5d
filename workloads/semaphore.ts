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
  summary: `semaphores of ${PERMITS} permits, which never have more holders than that`,
  promise: 'no more clients than there are permits go on at a time',
  operations: {
    acquire: {
      ...acquire,
      summary: 'asks for one permit of a semaphore',
      takes: '`{owner, wait, permits}`: as with locks, and how many permits the semaphore has',
      gives: '`{leaseMs}`, as far as there is one',
      refused: 'all permits are taken',
    },
    release: {
      ...release,
      summary: 'gives a permit back',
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
