// A counter whose nodes tell each other in their own time what was added: only what is read in the
// end counts. Counterpart: the checker of Maelstrom's pn-counter, by its documentation.

import type { Op } from '../src/history/types.ts';
import { type Checker, type CheckResult, MALFORMED_OPERATION } from './checker.ts';
import { doubtOf, finalReadings } from './final-readings.ts';

/** What a counter may hold: a part of the adds that nobody answered counts, whichever. */
export function possibleCounts(certain: number, open: readonly number[]): ReadonlySet<number> {
  let sums = new Set([certain]);
  for (const amount of open) sums = new Set([...sums].flatMap((sum) => [sum, sum + amount]));
  return sums;
}

/**
 * Checks the final value of an eventually consistent counter.
 *
 * Operations: `add` takes a number; `read` returns the total. Finds `wrong-count`: a client's last
 * read began after all adds ended, but is not a possible sum of them. Statistics: the definite sum,
 * the number of indeterminate adds, and the final reads.
 */
export const finalCountChecker: Checker = {
  name: 'final-count',
  promise: 'every client eventually reads the sum of all additions',
  check(history): CheckResult {
    const open = new Map<Op['process'], number>();
    const lost: number[] = [];
    let certain = 0;
    for (const op of history) {
      if (op.f !== 'add') continue;
      const { process, type, value } = op;
      if (typeof value !== 'number') {
        const statistics = { [MALFORMED_OPERATION]: op.index };
        const reason = `operation ${op.index}: the value of an add must be a number`;
        return { verdict: 'unknown', reason, statistics };
      }
      if (type === 'invoke') open.set(process, value);
      else open.delete(process);
      if (type === 'ok') certain += value;
      if (type === 'info') lost.push(value);
    }
    const undecided = [...lost, ...open.values()];
    const possible = possibleCounts(certain, undecided);
    const final = finalReadings(history);
    const wrong = final.readings.filter(({ completed }) => !possible.has(Number(completed.value)));
    const counts = final.readings.map(({ completed }) => completed.value ?? null);
    const statistics = { certain, undecided: undecided.length, counts };
    if (wrong.length > 0) {
      const least = undecided.reduce((sum, amount) => sum + Math.min(0, amount), certain);
      const most = undecided.reduce((sum, amount) => sum + Math.max(0, amount), certain);
      const range = least === most ? `${certain}` : `between ${least} and ${most}`;
      const anomalies = wrong.map(({ process, completed }) => ({
        kind: 'wrong-count',
        summary: `The final read of client ${process} returned ${JSON.stringify(completed.value)}, but the sum of the additions is ${range}.`,
        ops: [completed.index],
      }));
      return { verdict: 'invalid', anomalies, statistics };
    }
    const reason = doubtOf(final);
    return reason === null
      ? { verdict: 'valid', statistics }
      : { verdict: 'unknown', reason, statistics };
  },
};
