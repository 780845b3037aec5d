// A grow-only set that is read at the end. Counterpart: jepsen.checker/set.
//
// Operations: `add` of a value, `read` that returns all values. The last ok read decides: every
// added value that was acknowledged must be there, and nothing that nobody tried to add.

import { canonicalJson, type Json } from '../src/base/json.ts';
import type { History, Op } from '../src/history/types.ts';
import { type Anomaly, type Checker, type CheckResult, MALFORMED_OPERATION } from './checker.ts';
import { diagnosable } from './diagnosis/recheck.ts';
import { failedCalls } from './failed-calls.ts';
import { opNames } from './op-names.ts';

/**
 * Checks a set against its last successful read. Counterpart: jepsen.checker/set.
 *
 * Operations: `add` takes a value; `read` returns all values. Statistics: the number of attempted,
 * acknowledged, ok, lost, recovered and unexpected values, as Jepsen counts them.
 */
export const setChecker: Checker = {
  name: 'set',
  promise: 'the final read contains every acknowledged element, and none that was never added',
  check: diagnosable(checkSet, async (history, budget) => {
    const { proposeForSet } = await import('./diagnosis/sets/propose.ts');
    return proposeForSet(history, 'set', budget);
  }),
};

function checkSet(history: History): CheckResult {
  const failed = failedCalls(history, 'add');
  const attempted = new Map<string, Op>();
  const possible = new Set<string>();
  const added = new Map<string, Op>();
  let finalRead: Op | undefined;
  for (const op of history) {
    const value = canonicalJson(op.value ?? null);
    if (op.f === 'add' && op.type === 'invoke') {
      attempted.set(value, op);
      if (!failed.has(op)) possible.add(value);
    }
    if (op.f === 'add' && op.type === 'ok') added.set(value, op);
    if (op.f === 'read' && op.type === 'ok') finalRead = op;
  }
  if (finalRead === undefined) return { verdict: 'unknown', reason: 'the set was never read' };
  if (!Array.isArray(finalRead.value)) {
    return {
      verdict: 'unknown',
      reason: `operation ${finalRead.index}: a read of a set must return a list`,
      statistics: { [MALFORMED_OPERATION]: finalRead.index },
    };
  }
  const read = new Set((finalRead.value as readonly Json[]).map((value) => canonicalJson(value)));
  const ok = [...read].filter((value) => attempted.has(value));
  const unexpected = [...read].filter((value) => !attempted.has(value));
  const lost = [...added].filter(([value]) => !read.has(value));
  const recovered = ok.filter((value) => !added.has(value));
  const statistics: Json = {
    'attempt-count': attempted.size,
    'acknowledged-count': added.size,
    'ok-count': ok.length,
    'lost-count': lost.length,
    'recovered-count': recovered.length,
    'unexpected-count': unexpected.length,
    lost: parse(lost.map(([value]) => value)),
    recovered: parse(recovered),
    unexpected: parse(unexpected),
  };
  const nameOf = opNames(history);
  const anomalies: Anomaly[] = [
    ...lost.map(
      ([value, add]): Anomaly => ({
        kind: 'lost-element',
        summary: `${value} was added by ${nameOf(add.index)}, but the final read, ${nameOf(finalRead.index)}, did not return it.`,
        ops: [add.index, finalRead.index].sort((a, b) => a - b),
      }),
    ),
    ...[...read]
      .filter((value) => !possible.has(value))
      .map(
        (value): Anomaly => ({
          kind: 'unexpected-element',
          summary: `The final read, ${nameOf(finalRead.index)}, returned ${value}, which was never added${failed.clause(value)}.`,
          ops: [finalRead.index],
        }),
      ),
  ];
  return anomalies.length > 0
    ? { verdict: 'invalid', anomalies, statistics }
    : { verdict: 'valid', statistics };
}

function parse(values: readonly string[]): Json[] {
  return values.map((value) => JSON.parse(value) as Json);
}
