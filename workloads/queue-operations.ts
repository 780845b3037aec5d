// What workloads ask of queues.

import type { Random } from '../src/base/random.ts';
import type { OpTemplate } from '../src/generator/template.ts';
import { isNumberOrNull } from './answers.ts';
import type { OperationShape } from './workload.ts';

/** Of 100 operations so many put something in; a little more than half, so that queues fill. */
const ENQUEUES = 55;

export const enqueue = {
  summary: 'adds an element to a queue',
  key: true,
  takes: 'the element, unique per key',
  gives: null,
} as const satisfies OperationShape;

export const dequeue = {
  summary: 'removes an element from a queue',
  key: true,
  takes: null,
  gives: 'the element, or null if the queue is empty',
  fits: isNumberOrNull,
} as const satisfies OperationShape;

export function drawQueueOperation(random: Random, key: string, fresh: number): OpTemplate {
  return random.int(100) < ENQUEUES ? { f: 'enqueue', key, value: fresh } : { f: 'dequeue', key };
}
