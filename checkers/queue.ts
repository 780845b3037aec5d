// A queue whose order does not matter, while it runs. Counterpart: jepsen.checker/queue over
// knossos' unordered queue.
//
// Every enqueue that was tried and did not fail is taken to have happened at once; every dequeue
// that succeeded must then find its value. This finds values out of thin air and values handed out
// twice, not lost ones: for those see total-queue.

import { canonicalJson } from '../src/base/json.ts';
import type { History } from '../src/history/types.ts';
import type { Checker, CheckResult } from './checker.ts';
import { failedCalls } from './failed-calls.ts';
import { opNames } from './op-names.ts';

/**
 * Finds values that were dequeued twice or never enqueued. Counterpart: jepsen.checker/queue.
 *
 * Operations: `enqueue` takes a value; `dequeue` returns one.
 */
export const queueChecker: Checker = {
  name: 'queue',
  promise: 'only enqueued elements are dequeued, each at most once',
  check: checkQueue,
};

function checkQueue(history: History): CheckResult {
  const failed = failedCalls(history, 'enqueue');
  const waiting = new Map<string, number>();
  for (const op of history) {
    const value = canonicalJson(op.value ?? null);
    if (op.f === 'enqueue' && op.type === 'invoke' && !failed.has(op)) {
      waiting.set(value, (waiting.get(value) ?? 0) + 1);
    }
    if (op.f !== 'dequeue' || op.type !== 'ok') continue;
    const count = waiting.get(value) ?? 0;
    if (count === 0) {
      const summary = `${opNames(history)(op.index)} dequeued ${value}, which was not in the queue${failed.clause(value)}.`;
      const anomalies = [{ kind: 'unexpected-dequeue', summary, ops: [op.index] }];
      return { verdict: 'invalid', anomalies, statistics: { error: `can't dequeue ${value}` } };
    }
    waiting.set(value, count - 1);
  }
  return { verdict: 'valid', statistics: {} };
}
