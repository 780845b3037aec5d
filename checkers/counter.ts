// A counter. Counterpart: jepsen.checker/counter, for adds that may be negative too.
//
// Operations: `add` of a number, `read` of the total. A read may return anything between the least
// and the greatest sum of what had certainly been added when it began and any of what may have been
// added when it ended. Failed adds did not happen.

import type { History, Op } from '../src/history/types.ts';
import { type Anomaly, type Checker, type CheckResult, MALFORMED_OPERATION } from './checker.ts';
import { OnlineCounter } from './counter-online.ts';
import { diagnosable } from './diagnosis/recheck.ts';
import { failedCalls } from './failed-calls.ts';
import { opNames } from './op-names.ts';

/**
 * Checks that each read of a counter is within bounds. Counterpart: jepsen.checker/counter.
 *
 * Operations: `add` takes a number; `read` returns the total. Statistics: `reads`, each
 * `[lower, value, upper]` in completion order, and `errors`, the reads that are out of bounds.
 */
export const counterChecker: Checker = {
  name: 'counter',
  promise:
    'every read of the counter lies between the sums of acknowledged and attempted additions',
  check: diagnosable(checkCounter, async (history, budget) => {
    const { proposeForCounter } = await import('./diagnosis/counters/propose.ts');
    return proposeForCounter(history, budget);
  }),
  online: () => new OnlineCounter(),
};

function checkCounter(history: History): CheckResult {
  const failed = failedCalls(history, 'add');
  const nameOf = opNames(history);
  /** By process: the bounds as its read began. */
  const began = new Map<Op['process'], { readonly least: number; readonly most: number }>();
  const reads: [number, number, number][] = [];
  const errors: [number, number, number][] = [];
  const anomalies: Anomaly[] = [];
  const certain = { up: 0, down: 0 };
  const possible = { up: 0, down: 0 };
  for (const op of history) {
    if (op.f === 'add' && (op.type === 'ok' || op.type === 'invoke') && !failed.has(op)) {
      if (typeof op.value !== 'number')
        return malformed(op, 'the value of an add must be a number');
      const sum = op.type === 'invoke' ? possible : certain;
      sum[op.value < 0 ? 'down' : 'up'] += op.value;
    }
    if (op.f === 'read' && op.type === 'invoke') {
      began.set(op.process, { least: certain.up, most: certain.down });
    }
    if (op.f !== 'read' || op.type !== 'ok') continue;
    if (typeof op.value !== 'number') return malformed(op, 'a read must return a number');
    // What goes up counts for the least only once it is certain, and what goes down as soon as it
    // is possible; for the most it is the other way round.
    const { least, most } = began.get(op.process) ?? { least: 0, most: 0 };
    const read: [number, number, number] = [least + possible.down, op.value, possible.up + most];
    reads.push(read);
    if (read[0] <= read[1] && read[1] <= read[2]) continue;
    errors.push(read);
    anomalies.push({
      kind: 'wrong-count',
      summary:
        `${nameOf(op.index)} read ${op.value}, expected a value between ` +
        `${read[0]} and ${read[2]}, given the additions so far.`,
      ops: [op.index],
    });
  }
  const statistics = { reads, errors };
  return anomalies.length > 0
    ? { verdict: 'invalid', anomalies, statistics }
    : { verdict: 'valid', statistics };
}

function malformed(op: Op, text: string): CheckResult {
  const statistics = { [MALFORMED_OPERATION]: op.index };
  return { verdict: 'unknown', reason: `operation ${op.index}: ${text}`, statistics };
}
