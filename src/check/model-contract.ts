// The contract of results for `--model`, where no workload declares one.

import { canBeRefused } from '../../checkers/linearizable/completed.ts';
import type { Model } from '../../checkers/linearizable/model.ts';
import {
  type OperationColumns,
  OUTCOME_FAIL,
  OUTCOME_OK,
  OUTCOME_REFUSED,
} from '../history/columns.ts';
import { isRead, isSteps, type ReplyCheck, type ResultContract } from '../history/replies.ts';
import { FALSE, TRUE } from '../history/value-pool.ts';

/** Other updates may have results of their own, such as the new total of a counter. */
export const MODEL_CONTRACT: ResultContract = {
  write: { repeats: 'value' },
  put: { repeats: 'value' },
  cas: { repeats: 'value' },
  txn: { repeats: 'steps' },
};

/** Updates that succeed in every state, so that any order of them is linearizable. */
const BLIND_UPDATE = /^(?:write|put|append|delete|add|enqueue|insert|push(?:-front|-back)?)$/;
const CREATES_NOTHING = /^(?:read|get|contains|peek|dequeue|poll|pop(?:-front|-back)?)$/;

/** For files with one line per operation, in which only a transaction repeats its request. */
export function compareTransactions(columns: OperationColumns, replies: ReplyCheck): void {
  const { functions, values, input, output, line } = columns;
  const txn = functions.indexOf('txn');
  for (let row = 0; txn >= 0 && row < columns.size; row++) {
    if (columns.f[row] !== txn || columns.outcome[row] !== OUTCOME_OK) continue;
    const message = (codes: Int32Array) => ({
      f: 'txn',
      value: values.value(codes[row] as number),
    });
    replies.compare(message(input), message(output), line[row] as number);
  }
}

/** The reason for `unknown` if the history has operations that observe the state, and all failed. */
export function failedReads(columns: OperationColumns, model: Model<unknown>): string | null {
  const { functions, values, f, outcome, input, output } = columns;
  const failed = new Set<string>();
  for (let row = 0; row < columns.size; row++) {
    const name = functions[f[row] as number] as string;
    // A set's `add` reports whether the element was new.
    if (name === 'add' && (output[row] === TRUE || output[row] === FALSE)) return null;
    if (BLIND_UPDATE.test(name)) continue;
    const steps = name === 'txn' ? values.value(input[row] as number) : undefined;
    if (isSteps(steps) && !steps.some(isRead)) continue;
    if (outcome[row] === OUTCOME_OK) return null;
    if (outcome[row] === OUTCOME_REFUSED && canBeRefused(name, model)) return null;
    // A refused compare-and-set is a regular answer, which the model ignores without `--strict`.
    if (outcome[row] === OUTCOME_REFUSED && name === 'cas') continue;
    failed.add(name === 'txn' ? 'txn with a read' : name);
  }
  if (failed.size === 0) return null;
  return `no ${[...failed].join(' or ')} succeeded, so nothing was tested`;
}

/** The reason for `unknown` if the history has updates, and all of them failed. */
export function failedWrites({ functions, f, outcome, size }: OperationColumns): string | null {
  const failed = new Set<string>();
  for (let row = 0; row < size; row++) {
    const name = functions[f[row] as number] as string;
    const hasFailed = outcome[row] === OUTCOME_FAIL || outcome[row] === OUTCOME_REFUSED;
    if (hasFailed && BLIND_UPDATE.test(name)) failed.add(name);
    if (!hasFailed && !CREATES_NOTHING.test(name)) return null;
  }
  if (failed.size === 0) return null;
  return `no ${[...failed].join(' or ')} succeeded, so nothing was tested`;
}
