// A set that spreads: what was added at one node has to reach all. Jepsen's set-full, by which
// Maelstrom judges such sets, passes an element that some nodes never get, as long as the last read
// of all happens to show it; here everybody's last read counts.

import { canonicalJson, type Json } from '../src/base/json.ts';
import type { History, Op } from '../src/history/types.ts';
import { type Anomaly, type Checker, type CheckResult, MALFORMED_OPERATION } from './checker.ts';
import { diagnosable } from './diagnosis/recheck.ts';
import { doubtOf, type FinalReading, finalReadings } from './final-readings.ts';
import { opNames } from './op-names.ts';

/** So many of the elements that a client lacks are named. */
const NAMED_MAX = 5;

/**
 * Checks that all clients eventually see every known element.
 *
 * Operations: `read` returns all elements; any other operation adds its value. Finds
 * `not-converged`: a client's last read began after an element was known, but lacks it. Statistics:
 * the number of known elements, and of clients with a final read.
 */
export const convergenceChecker: Checker = {
  name: 'convergence',
  promise: 'every client eventually sees every element that was added or once read',
  check: diagnosable(checkConvergence, async (history, budget) => {
    const { proposeForSet } = await import('./diagnosis/sets/propose.ts');
    return proposeForSet(history, 'convergence', budget);
  }),
};

function checkConvergence(history: History): CheckResult {
  const known = new Map<string, Op>();
  for (const op of history) {
    if (op.process === 'nemesis' || op.type !== 'ok') continue;
    const { value = null } = op;
    if (op.f === 'read' && !Array.isArray(value)) {
      const statistics = { [MALFORMED_OPERATION]: op.index };
      const reason = `operation ${op.index}: a read of a set must return a list`;
      return { verdict: 'unknown', reason, statistics };
    }
    for (const element of op.f === 'read' ? (value as readonly Json[]) : [value]) {
      const text = canonicalJson(element);
      if (!known.has(text)) known.set(text, op);
    }
  }
  const final = finalReadings(history);
  const nameOf = opNames(history);
  const anomalies = final.readings.flatMap((reading) => lackOf(reading, known, nameOf) ?? []);
  const statistics = { elements: known.size, clients: final.readings.length };
  if (anomalies.length > 0) return { verdict: 'invalid', anomalies, statistics };
  const reason = known.size === 0 ? 'no element was ever added' : doubtOf(final);
  return reason === null
    ? { verdict: 'valid', statistics }
    : { verdict: 'unknown', reason, statistics };
}

function lackOf(
  { process, invoked, completed }: FinalReading,
  known: ReadonlyMap<string, Op>,
  nameOf: (index: number) => string,
): Anomaly | null {
  const seen = new Set(
    (completed.value as readonly Json[]).map((element) => canonicalJson(element)),
  );
  const lacking = [...known].filter(
    ([element, { index }]) => index < invoked.index && !seen.has(element),
  );
  const [first] = lacking;
  if (first === undefined) return null;
  const named = lacking.slice(0, NAMED_MAX).map(([element]) => element);
  const more = lacking.length - named.length;
  const [element, { index }] = first;
  return {
    kind: 'not-converged',
    summary:
      `The final read of client ${process} is missing ${named.join(', ')}` +
      `${more > 0 ? ` and ${more} more` : ''}: ${element} was already present when ${nameOf(index)} returned.`,
    ops: [index, completed.index],
  };
}
