// Counters to which any node adds, and on which all come to agree. Counterparts: Maelstrom's
// workloads `g-counter` and `pn-counter`.

import { finalCountChecker, possibleCounts } from '../checkers/final-count.ts';
import { statsChecker } from '../checkers/stats.ts';
import type { Op } from '../src/history/types.ts';
import { isNumber } from './answers.ts';
import type { OperationsOf } from './client-types.ts';
import { readsUntil, sharedOperations } from './spreading.ts';
import type { OperationShape, Workload, WorkloadOptions, WorkloadRun } from './workload.ts';

const AMOUNT_MAX = 5;

const read = {
  summary: 'reads the node’s local count',
  key: false,
  takes: null,
  gives: 'its value',
  fits: isNumber,
  idempotent: true,
} as const satisfies OperationShape;

export const growingCounter: Workload = {
  name: 'g-counter',
  summary: 'a grow-only counter that any node increments; must converge',
  promise: 'every node eventually counts every increment exactly once',
  operations: {
    add: { summary: 'adds to the counter', key: false, takes: 'the amount: 0 to 5', gives: null },
    read,
  } satisfies OperationsOf<'g-counter'>,
  create: (options) => spread(options, 0),
};

export const upAndDownCounter: Workload = {
  name: 'pn-counter',
  summary: 'a counter that any node increments or decrements; must converge',
  promise: 'every node eventually counts every increment and decrement exactly once',
  operations: {
    add: { summary: 'adds to the counter', key: false, takes: 'the amount: -5 to 5', gives: null },
    read,
  } satisfies OperationsOf<'pn-counter'>,
  create: (options) => spread(options, -AMOUNT_MAX),
};

function spread(options: WorkloadOptions, least: number): WorkloadRun {
  const open = new Map<Op['process'], number>();
  const lost: number[] = [];
  let certain = 0;
  const note = ({ f, type, process, value }: Op): void => {
    if (f !== 'add') return;
    if (type === 'invoke') open.set(process, Number(value));
    else open.delete(process);
    if (type === 'ok') certain += Number(value);
    if (type === 'info') lost.push(Number(value));
  };
  return {
    generator: sharedOperations(
      options,
      (random) => ({ f: 'add', value: least + random.int(AMOUNT_MAX - least + 1) }),
      note,
    ),
    final() {
      const possible = possibleCounts(certain, [...lost, ...open.values()]);
      return readsUntil((value) => possible.has(Number(value)));
    },
    checkers: [finalCountChecker, statsChecker],
    required: ['add', 'read'],
  };
}
