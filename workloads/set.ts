// Sets that only grow: elements are added, each once, and sets are read all along. Counterpart:
// jepsen.tests' set workloads with jepsen.checker/set-full.
//
// A read may be late while faults are on; that is counted. In the end nothing may be missing.

import { independentKeys } from '../checkers/independent.ts';
import { setFullChecker } from '../checkers/set-full.ts';
import { statsChecker } from '../checkers/stats.ts';
import type { History } from '../src/history/types.ts';
import { isNumbers } from './answers.ts';
import type { OperationsOf } from './client-types.ts';
import { finalReads } from './final-reads.ts';
import { keyedOperations } from './keyed-operations.ts';
import type { Workload } from './workload.ts';

/** Of 100 operations so many are reads. */
const READS = 20;

export const set: Workload = {
  name: 'set',
  summary: 'additions to sets; no acknowledged element may be missing at the end',
  promise: 'acknowledged writes are never lost',
  operations: {
    add: {
      summary: 'adds an element to a set',
      key: true,
      takes: 'the element, unique per key',
      gives: null,
    },
    read: {
      summary: 'reads a set',
      key: true,
      takes: null,
      gives: 'a list of all its elements, in any order',
      fits: isNumbers,
      idempotent: true,
    },
  } satisfies OperationsOf<'set'>,
  create: (options) => {
    const touched = new Set<string>();
    return {
      generator: keyedOperations(options, touched, (random, key, fresh) =>
        random.int(100) < READS ? { f: 'read', key } : { f: 'add', key, value: fresh },
      ),
      final: () => finalReads([...touched]),
      checkers: [
        independentKeys(setFullChecker({ linearizable: false }), hasElements),
        statsChecker,
      ],
      required: ['add', 'read'],
    };
  },
};

/** Whether a set is known to have had an element: one that has none cannot lose any. */
function hasElements(history: History): boolean {
  return history.some(
    ({ f, type, value }) =>
      type === 'ok' && (f === 'add' || (Array.isArray(value) && value.length > 0)),
  );
}
