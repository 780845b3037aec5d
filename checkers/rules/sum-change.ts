// Checks `sum: buy.amount`: since the start, the total must have changed by the amounts of all
// acknowledged actions, and of any subset of the indeterminate ones.

import { type Json, objectIn } from '../../src/base/json.ts';
import { count } from '../../src/base/text.ts';
import type { CheckResult } from '../checker.ts';
import type { RecordedFault } from '../fault-windows.ts';
import type { Observation, SumTerm } from './rule.ts';
import { isAcknowledged, type RuleLog } from './rule-log.ts';
import { nonNumberIn, sumOf, textOf } from './sum.ts';
import { traceOf } from './trace.ts';

/** Beyond so many bit operations, only the range and the common divisor are checked. */
const SUBSET_WORK_MAX = 100_000_000n;

export function checkChange(
  name: string,
  terms: readonly SumTerm[],
  log: RuleLog,
  observation: Observation,
  faults: readonly RecordedFault[],
  heldAt: number,
): CheckResult {
  const baseline = log.baseline(name);
  if (baseline === null)
    return { verdict: 'unknown', reason: 'the sum was not observed before the first action' };
  const reason = nonNumberIn([...amountsIn(baseline), ...amountsIn(observation)]);
  if (reason !== null) return { verdict: 'unknown', reason };
  const start = sumOf(baseline.rows);
  const change = sumOf(observation.rows) - start;
  const { acknowledged, open } = amountsOf(terms, log, observation);
  const low = total(acknowledged) + total(open.filter((amount) => amount < 0n));
  const sizes = open.map((amount) => (amount < 0n ? -amount : amount));
  const high = low + total(sizes);
  const expected = low === high ? textOf(low) : `${textOf(low)} to ${textOf(high)}`;
  const requests = `${count(acknowledged.length, 'acknowledged request')} worth ${textOf(total(acknowledged))}, and ${open.length} indeterminate`;
  const statistics = {
    change: textOf(change),
    expected,
    requests,
    acknowledged: acknowledged.length,
    range: textOf(high - low),
  };
  if (log.observed(name).observations.every(({ rows }) => sumOf(rows) === start)) {
    return {
      verdict: 'unknown',
      reason: `the sum stayed at ${textOf(start)} after ${requests}; check that the observation selects these amounts`,
      statistics,
    };
  }
  if (isSubsetSum(change - low, sizes)) return { verdict: 'valid', statistics };
  const gap = change > low && change < high ? ', which no combination of them gives' : '';
  const anomaly = {
    kind: 'sum-not-conserved',
    summary: `expected the sum to change by ${expected} (${requests}), got ${textOf(change)}${gap}.`,
    ops: [observation.invoked, observation.completed],
    details: { expected, found: textOf(change), ...traceOf([], observation, faults, heldAt) },
  };
  return { verdict: 'invalid', anomalies: [anomaly], statistics };
}

/** In SQL, the sum of no rows is null. */
function amountsIn({ rows }: Observation): readonly Json[] {
  return rows.length === 1 && rows[0] === null ? [] : rows;
}

/** `since` is the index of the first event to consider. */
export function amountsOf(
  terms: readonly SumTerm[],
  log: RuleLog,
  observation: Observation,
  since = 0,
): { readonly acknowledged: readonly bigint[]; readonly open: readonly bigint[] } {
  const amounts = { acknowledged: [] as bigint[], open: [] as bigint[] };
  for (const { action: name, value, sign } of terms) {
    for (const action of log.actions(name)) {
      const { invocation, completion } = action;
      if (invocation.index > observation.completed) break;
      if (invocation.index < since) continue;
      // While a request is in progress, it may have an effect that it undoes before it fails.
      if (completion?.type === 'fail' && completion.index < observation.invoked) continue;
      const amount = sumOf([value === undefined ? 1 : (objectIn(invocation.value)[value] ?? 0)]);
      amounts[isAcknowledged(action, observation) ? 'acknowledged' : 'open'].push(
        BigInt(sign) * amount,
      );
    }
  }
  return amounts;
}

export function isSubsetSum(wanted: bigint, sizes: readonly bigint[]): boolean {
  if (wanted <= 0n || wanted > total(sizes)) return wanted === 0n;
  const unit = sizes.reduce(greatestDivisor, 0n);
  if (wanted % unit !== 0n) return false;
  if ((total(sizes) / unit) * BigInt(sizes.length) > SUBSET_WORK_MAX) return true;
  const reachable = sizes.reduce((bits, size) => bits | (bits << (size / unit)), 1n);
  return ((reachable >> (wanted / unit)) & 1n) === 1n;
}

function greatestDivisor(a: bigint, b: bigint): bigint {
  return b === 0n ? a : greatestDivisor(b, a % b);
}

export function total(amounts: readonly bigint[]): bigint {
  return amounts.reduce((sum, amount) => sum + amount, 0n);
}
