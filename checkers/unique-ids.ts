// Identifiers that must never repeat. Counterpart: jepsen.checker/unique-ids. Operation:
// `generate`, which returns one.

import { canonicalJson, type Json } from '../src/base/json.ts';
import type { History } from '../src/history/types.ts';
import type { Anomaly, Checker, CheckResult } from './checker.ts';
import { opNames } from './op-names.ts';

/** An anomaly names this many of the operations that returned an id. */
const NAMED_MAX = 8;

/**
 * Checks that generated ids are unique. Counterpart: jepsen.checker/unique-ids.
 *
 * Operation: `generate` returns an id. Statistics: the number of ids requested, issued and
 * duplicated, and the smallest and largest id.
 */
export const uniqueIdsChecker: Checker = {
  name: 'unique-ids',
  promise: 'no identifier is issued twice',
  check: checkUniqueIds,
};

function checkUniqueIds(history: History): CheckResult {
  let attempted = 0;
  let acknowledged = 0;
  const givenBy = new Map<string, number[]>();
  let least: Json = null;
  let most: Json = null;
  for (const op of history) {
    if (op.f !== 'generate') continue;
    if (op.type === 'invoke') attempted += 1;
    if (op.type !== 'ok') continue;
    const value = op.value ?? null;
    acknowledged += 1;
    const name = canonicalJson(value);
    const ops = givenBy.get(name);
    if (ops === undefined) givenBy.set(name, [op.index]);
    else ops.push(op.index);
    if (least === null || before(value, least)) least = value;
    if (most === null || before(most, value)) most = value;
  }
  const repeated = [...givenBy].filter(([, ops]) => ops.length > 1);
  const nameOf = opNames(history);
  const anomalies = repeated.map(
    ([value, ops]): Anomaly => ({
      kind: 'duplicate-id',
      summary: `${value} was generated ${ops.length} times, by ${ops.slice(0, NAMED_MAX).map(nameOf).join(', ')}.`,
      ops: ops.slice(0, NAMED_MAX),
    }),
  );
  const statistics: Json = {
    'attempted-count': attempted,
    'acknowledged-count': acknowledged,
    'duplicated-count': repeated.length,
    duplicated: Object.fromEntries(repeated.map(([value, ops]) => [value, ops.length])),
    range: [least, most],
  };
  return anomalies.length > 0
    ? { verdict: 'invalid', anomalies, statistics }
    : { verdict: 'valid', statistics };
}

/** Numbers by size, everything else by its text. */
function before(a: Json, b: Json): boolean {
  const [first, second] = [sizeOf(a), sizeOf(b)];
  return first !== null && second !== null ? first < second : canonicalJson(a) < canonicalJson(b);
}

/** Histories hold an integer that a double would round as a string of its digits. */
function sizeOf(id: Json): number | bigint | null {
  if (typeof id === 'number') return id;
  return typeof id === 'string' && /^-?\d{16,}$/.test(id) ? BigInt(id) : null;
}
