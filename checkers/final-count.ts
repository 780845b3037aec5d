// A counter whose nodes tell each other in their own time what was added: only what is read in the
// end counts. Counterpart: the checker of Maelstrom's pn-counter, by its documentation.

import type { History, Op } from '../src/history/types.ts';
import { type Checker, type CheckResult, MALFORMED_OPERATION } from './checker.ts';
import { diagnosable } from './diagnosis/recheck.ts';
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
  check: diagnosable(checkFinalCount, async (history) => {
    const { proposeForFinalCount } = await import('./diagnosis/counters/propose-final.ts');
    const { certain, undecided } = amountsOf(history);
    return proposeForFinalCount(history, possibleCounts(certain, undecided));
  }),
};

function checkFinalCount(history: History): CheckResult {
  const malformed = history.find(({ f, value }) => f === 'add' && typeof value !== 'number');
  if (malformed !== undefined) {
    const statistics = { [MALFORMED_OPERATION]: malformed.index };
    const reason = `operation ${malformed.index}: the value of an add must be a number`;
    return { verdict: 'unknown', reason, statistics };
  }
  const { certain, undecided } = amountsOf(history);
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
}

/** The sum of the acknowledged adds, and the amounts of the indeterminate ones. */
function amountsOf(history: History): {
  readonly certain: number;
  readonly undecided: readonly number[];
} {
  const open = new Map<Op['process'], number>();
  const lost: number[] = [];
  let certain = 0;
  for (const { f, process, type, value } of history) {
    if (f !== 'add' || typeof value !== 'number') continue;
    if (type === 'invoke') open.set(process, value);
    else open.delete(process);
    if (type === 'ok') certain += value;
    if (type === 'info') lost.push(value);
  }
  return { certain, undecided: [...lost, ...open.values()] };
}
