// Checks `sum: buy.amount`: since the start, the total must have changed by the amounts of all
// acknowledged actions, and of any subset of the indeterminate ones.

import { type Json, objectIn } from '../../src/base/json.ts';
import { count } from '../../src/base/text.ts';
import type { Op } from '../../src/history/types.ts';
import type { CheckResult } from '../checker.ts';
import type { RecordedFault } from '../fault-windows.ts';
import type { Observation, SumTerm } from './rule.ts';
import { isAcknowledged, type RuleLog } from './rule-log.ts';
import { SubsetSums } from './subset-sums.ts';
import { nonNumberIn, RunningSum, sumOf, textOf } from './sum.ts';
import { traceOf } from './trace.ts';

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
  const sizes = open.map(sizeOf);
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
  if (staysAt(start, log.observed(name).observations)) {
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

export function staysAt(sum: bigint, observations: readonly Observation[]): boolean {
  const running = new RunningSum();
  return observations.every(({ changes }) => running.apply(changes) === sum);
}

/** In SQL, the sum of no rows is null. */
export function amountsIn({ rows }: Observation): readonly Json[] {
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
  for (const term of terms) {
    for (const action of log.actions(term.action)) {
      const { invocation, completion } = action;
      if (invocation.index > observation.completed) break;
      if (invocation.index < since) continue;
      // While a request is in progress, it may have an effect that it undoes before it fails.
      if (completion?.type === 'fail' && completion.index < observation.invoked) continue;
      amounts[isAcknowledged(action, observation) ? 'acknowledged' : 'open'].push(
        amountOf(term, invocation),
      );
    }
  }
  return amounts;
}

export function isSubsetSum(wanted: bigint, sizes: readonly bigint[]): boolean {
  return new SubsetSums().has(wanted, sizes);
}

export function amountOf({ value, sign }: SumTerm, invocation: Op): bigint {
  return BigInt(sign) * sumOf([value === undefined ? 1 : (objectIn(invocation.value)[value] ?? 0)]);
}

export function sizeOf(amount: bigint): bigint {
  return amount < 0n ? -amount : amount;
}

export function total(amounts: readonly bigint[]): bigint {
  return amounts.reduce((sum, amount) => sum + amount, 0n);
}
