// Checks a history of etcd's key-value API for linearizability.

import { columnsOf } from '../../src/history/event-columns.ts';
import type { Checker } from '../checker.ts';
import { checkAsync } from '../linearizable/check.ts';
import { checkResultOf } from '../linearizable/checker.ts';
import { withDiagnosis } from '../linearizable/diagnosable.ts';
import { failingRowOf } from '../linearizable/explain/explain.ts';
import { anomalyAt } from './anomaly.ts';
import { answeredIn } from './exchanges.ts';
import { etcdModel } from './model.ts';
import { otherWriters } from './other-writers.ts';

/** How much of a test the history records. */
export interface Coverage {
  /** Why clients may be missing, and the remedy; null where all are there. */
  readonly missing: string | null;
  /** Clients are known to be missing. */
  readonly isPartial: boolean;
}

export function etcdChecker({ missing, isPartial }: Coverage): Checker {
  return {
    name: 'linearizable',
    promise: 'every key-value request takes effect atomically between its call and its return',
    async check(history, budget) {
      const answered = answeredIn(history);
      if (!answered.some(({ request }) => request.type === 'range' || request.type === 'txn')) {
        return { verdict: 'unknown', reason: 'no read, write or transaction succeeded' };
      }
      const columns = columnsOf(history);
      const model = etcdModel(answered);
      const result = await checkAsync(columns, model, budget);
      if (result.verdict === 'valid' && isPartial) {
        return { verdict: 'unknown', reason: `these operations are linearizable, but ${missing}` };
      }
      if (result.verdict !== 'invalid') return checkResultOf(columns, model, result, budget);
      const excuse = otherWriters(history, answered, missing);
      if (excuse !== null) {
        const reason = `these operations are not linearizable in isolation, but ${excuse}`;
        return { verdict: 'unknown', reason };
      }
      // The search narrows failed writes by later responses, so it can stop before the operation
      // that is to blame. The shortest failing prefix ends with that operation.
      const limits = { ...budget, timeMsMax: budget.timeMsMax / Math.log2(columns.size + 1) };
      const failing = failingRowOf(columns, model, { ...result, failingRow: -1 }, limits);
      const statistics = { ...result.statistics };
      const anomalies = [anomalyAt(columns, failing)];
      return withDiagnosis({ verdict: 'invalid', anomalies, statistics }, { columns, model });
    },
  };
}
