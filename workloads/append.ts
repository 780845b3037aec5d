// Lists that are appended to and read, one at a time: transactions of a single operation. What
// list-append's checker finds between lists it finds here too, without any transactions asked of
// the system. Counterpart: jepsen.tests.cycle.append with transactions of length 1.

import { listAppendChecker } from '../checkers/elle/list-append.ts';
import { statsChecker } from '../checkers/stats.ts';
import type { Json } from '../src/base/json.ts';
import type { Op } from '../src/history/types.ts';
import { asTransactions, readOf } from './alone.ts';
import { isNumbersOrNull } from './answers.ts';
import type { OperationsOf } from './client-types.ts';
import { finalReads } from './final-reads.ts';
import { keyedOperations } from './keyed-operations.ts';
import { consistencyOf, type Workload } from './workload.ts';

/** Of 100 operations so many are reads. */
const READS = 50;

export const append: Workload = {
  name: 'append',
  summary: 'appends and reads of single lists; linearizable by default',
  promise: 'appends and reads of a list are atomic; needs no transactions',
  settings: ['consistency'],
  operations: {
    append: {
      summary: 'appends an element to a list',
      key: true,
      takes: 'the element, unique per key',
      gives: null,
    },
    read: {
      summary: 'reads a list',
      key: true,
      takes: null,
      gives: 'its elements in order; empty or null if there are none',
      fits: isNumbersOrNull,
      idempotent: true,
    },
  } satisfies OperationsOf<'append'>,
  create: (options) => {
    const touched = new Set<string>();
    return {
      generator: keyedOperations(options, touched, (random, key, fresh) =>
        random.int(100) < READS ? { f: 'read', key } : { f: 'append', key, value: fresh },
      ),
      final: () => finalReads([...touched]),
      checkers: [
        asTransactions(listAppendChecker(consistencyOf(options.settings)), performed),
        statsChecker,
      ],
      required: ['append', 'read'],
    };
  },
};

function performed(op: Op): readonly Json[] {
  const { f, key = '', value = null } = op;
  return [f === 'append' ? ['append', key, value] : readOf(op)];
}
