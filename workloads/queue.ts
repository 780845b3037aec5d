// First in, first out: queues that must be linearizable, and are drained in the end. Counterpart:
// knossos' fifo-queue. For queues that promise no order see total-queue.

import { fifoChecker } from '../checkers/fifo.ts';
import { statsChecker } from '../checkers/stats.ts';
import type { OperationsOf } from './client-types.ts';
import { drain, finalErrands } from './final-reads.ts';
import { keyedOperations } from './keyed-operations.ts';
import { dequeue, drawQueueOperation, enqueue } from './queue-operations.ts';
import type { Workload } from './workload.ts';

export const queue: Workload = {
  name: 'queue',
  summary: 'linearizable FIFO queues',
  promise: 'elements are dequeued in FIFO order',
  operations: { enqueue, dequeue } satisfies OperationsOf<'queue'>,
  create: (options) => {
    const touched = new Set<string>();
    return {
      generator: keyedOperations(options, touched, drawQueueOperation),
      final: () => finalErrands([...touched].map(drain)),
      checkers: [fifoChecker, statsChecker],
      required: ['enqueue', 'dequeue'],
    };
  },
};
