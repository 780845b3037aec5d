// Queues without an order, drained in the end: what goes in comes out, once. Counterpart:
// jepsen.checker/total-queue and the tests that use it.

import { atLeastOnceChecker, deliveryChecker } from '../checkers/delivery.ts';
import { statsChecker } from '../checkers/stats.ts';
import type { OperationsOf } from './client-types.ts';
import { drain, finalErrands } from './final-reads.ts';
import { keyedOperations } from './keyed-operations.ts';
import { dequeue, drawQueueOperation, enqueue } from './queue-operations.ts';
import type { Workload } from './workload.ts';

export const totalQueue: Workload = {
  name: 'total-queue',
  summary: 'unordered queues; every acknowledged element is delivered exactly once',
  promise: 'elements are delivered exactly once, in any order',
  operations: { enqueue, dequeue } satisfies OperationsOf<'total-queue'>,
  settings: ['atLeastOnce'],
  create: (options) => {
    const delivery = options.settings?.atLeastOnce === true ? atLeastOnceChecker : deliveryChecker;
    const touched = new Set<string>();
    return {
      generator: keyedOperations(options, touched, drawQueueOperation),
      final: () => finalErrands([...touched].map(drain)),
      checkers: [delivery, statsChecker],
      required: ['enqueue', 'dequeue'],
    };
  },
};
