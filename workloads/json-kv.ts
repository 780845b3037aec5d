// Mixes all operations of a key–value store on the same keys, with JSON values that a careless
// comparison or encoding confuses.

import { linearizable } from '../checkers/linearizable/checker.ts';
import { jsonRegister } from '../checkers/linearizable/models/json-register.ts';
import { statsChecker } from '../checkers/stats.ts';
import type { Json } from '../src/base/json.ts';
import type { Random } from '../src/base/random.ts';
import type { OpTemplate } from '../src/generator/template.ts';
import type { OperationsOf } from './client-types.ts';
import { finalReads } from './final-reads.ts';
import { keyedOperations } from './keyed-operations.ts';
import type { Workload } from './workload.ts';

/** Indeterminate appends can take effect in any order, so the checker needs short histories. */
const OPERATIONS_PER_KEY_MAX = 30;

/** Each key uses one group, so that a compare-and-set often finds an equal or a similar value. */
const SIMILAR_VALUES: readonly (readonly Json[])[] = [
  [null, 0, false, '', '0'],
  [null, [], {}, [null], { a: null }],
  [[1], [1, 2], [2, 1], [1, 3], { 0: 1 }],
  [{ a: 1 }, { b: 1 }, { a: 1, b: 2 }, { b: 2, a: 1 }, { a: 1, b: 3 }],
  [{ a: [1] }, { a: [2] }, [{ a: 1 }], [{ a: 2 }]],
  ['é "x"\n', 'É "x"\n', -1.5, -1],
];

export const jsonKv: Workload = {
  name: 'json-kv',
  summary: 'reads, writes, compare-and-sets, appends and deletes of JSON values; linearizable',
  promise: 'keys hold any JSON value, and a deleted key stays deleted',
  operations: {
    read: {
      summary: 'reads a key',
      key: true,
      takes: null,
      gives: 'its value, or null if unset',
      idempotent: true,
    },
    write: {
      summary: 'writes a key',
      key: true,
      takes: 'any JSON value; null unsets the key',
      gives: null,
    },
    cas: {
      summary: 'writes a key if it has the expected value',
      key: true,
      takes: '`[from, to]`; null stands for an unset key',
      gives: null,
      refused: 'the key has another value',
    },
    append: {
      summary: 'appends an element to a list; an unset key is an empty list',
      key: true,
      takes: 'the element, any JSON value',
      gives: null,
      refused: 'the value is not a list',
    },
    delete: { summary: 'unsets a key', key: true, takes: null, gives: null },
  } satisfies OperationsOf<'json-kv'>,
  create: (options) => {
    const touched = new Set<string>();
    const operationsPerKeyMax = Math.min(options.operationsPerKeyMax, OPERATIONS_PER_KEY_MAX);
    return {
      generator: keyedOperations({ ...options, operationsPerKeyMax }, touched, drawOperation),
      final: () => finalReads([...touched]),
      checkers: [linearizable({ model: jsonRegister() }), statsChecker],
      required: ['read', 'write', 'delete'],
    };
  },
};

function drawOperation(random: Random, key: string, fresh: number): OpTemplate {
  const similar = SIMILAR_VALUES[Number(key.slice(1)) % SIMILAR_VALUES.length] as readonly Json[];
  const value = random.chance(1, 4) ? fresh : random.pick(similar);
  const percent = random.int(100);
  if (percent < 35) return { f: 'read', key };
  if (percent < 55) return { f: 'write', key, value };
  if (percent < 80) return { f: 'cas', key, value: [random.pick(similar), value] };
  return percent < 90 ? { f: 'append', key, value } : { f: 'delete', key };
}
