// Counters to which is added while they are read. Counterpart: jepsen.checker/counter and the tests
// that use it.

import { counterChecker } from '../checkers/counter.ts';
import { independentKeys } from '../checkers/independent.ts';
import { statsChecker } from '../checkers/stats.ts';
import { isNumber } from './answers.ts';
import type { OperationsOf } from './client-types.ts';
import { readTouchedKeys } from './final-reads.ts';
import { keyedOperations } from './keyed-operations.ts';
import { TouchedKeys } from './touched-keys.ts';
import type { Workload } from './workload.ts';

/** Of 100 operations so many are reads. */
const READS = 40;
const AMOUNT_MAX = 5;

export const counter: Workload = {
  name: 'counter',
  summary: 'counters; each read lies between the acknowledged and attempted totals',
  promise: 'every increment counts exactly once',
  operations: {
    add: { summary: 'adds to a counter', key: true, takes: 'the amount: 1 to 5', gives: null },
    read: {
      summary: 'reads a counter',
      key: true,
      takes: null,
      gives: 'its value, initially 0',
      fits: isNumber,
      idempotent: true,
    },
  } satisfies OperationsOf<'counter'>,
  create: (options) => {
    const touched = new TouchedKeys();
    return {
      generator: keyedOperations(options, touched, (random, key) =>
        random.int(100) < READS
          ? { f: 'read', key }
          : { f: 'add', key, value: 1 + random.int(AMOUNT_MAX) },
      ),
      final: () => readTouchedKeys(touched),
      checkers: [independentKeys(counterChecker), statsChecker],
      required: ['add', 'read'],
    };
  },
};
