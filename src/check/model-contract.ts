// The contract of results for `--model`, where no workload declares one.

import { type OperationColumns, OUTCOME_OK, OUTCOME_REFUSED } from '../history/columns.ts';
import type { ReplyCheck, ResultContract } from '../history/replies.ts';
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
export function failedReads({ functions, f, outcome, output }: OperationColumns): string | null {
  const reads = functions.filter((name) => !BLIND_UPDATE.test(name));
  const hasObserved = outcome.some((each, row) => {
    const name = functions[f[row] as number] as string;
    // A set's `add` reports whether the element was new.
    if (name === 'add') return output[row] === TRUE || output[row] === FALSE;
    if (each === OUTCOME_REFUSED && (name === 'read' || name === 'get')) return false;
    return reads.includes(name) && (each === OUTCOME_OK || each === OUTCOME_REFUSED);
  });
  if (reads.length === 0 || hasObserved) return null;
  return `no ${reads.join(' or ')} succeeded, so nothing was tested`;
}
