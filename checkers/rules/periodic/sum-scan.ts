// Scans periodic observations for the violations of sum.ts and sum-change.ts.

import type { Op } from '../../../src/history/types.ts';
import { mayHideAmounts } from '../evidence.ts';
import type { Observation, SumTerm } from '../rule.ts';
import type { RuleLog } from '../rule-log.ts';
import { SubsetSums } from '../subset-sums.ts';
import { isDoubtfulZero, nonNumberIn, RunningSum, sumOf } from '../sum.ts';
import { amountOf, amountsIn, sizeOf, staysAt, total } from '../sum-change.ts';
import { cursorOver, type Scan } from './scan.ts';

export function sumScan(expected: number | 'unchanged', baseline: Observation | null): Scan {
  const rows = expected === 'unchanged' ? baseline?.rows : [expected];
  if (rows === undefined || nonNumberIn(rows) !== null) return () => 'unchecked';
  const wanted = sumOf(rows);
  const running = new RunningSum();
  return ({ changes, size, notes }) => {
    const found = running.apply(changes);
    if (running.nonNumbers > 0) return 'unchecked';
    if (found === wanted) return size === 0 ? 'unchecked' : 'passed';
    if (expected === 'unchanged' && isDoubtfulZero(baseline)) return 'unchecked';
    return notes.mayBePartial === undefined ? 'violated' : 'doubtful';
  };
}

export function changeScan(name: string, terms: readonly SumTerm[], log: RuleLog): Scan {
  const baseline = log.baseline(name);
  if (baseline === null || nonNumberIn(amountsIn(baseline)) !== null) return () => 'unchecked';
  const start = sumOf(baseline.rows);
  if (staysAt(start, log.observed(name).observations)) return () => 'unchecked';
  const requests = terms.flatMap((term) =>
    log.actions(term.action).map(({ invocation, completion }) => ({
      invoked: invocation.index,
      outcome: completion?.type === 'info' ? null : completion,
      amount: amountOf(term, invocation),
    })),
  );
  const indeterminate = new SubsetSums();
  const inProgress = new Set<{ readonly amount: bigint }>();
  // The lowest sum that the acknowledged and the indeterminate requests allow.
  let lowest = start;
  let acknowledged = 0;
  const invokeUntil = cursorOver(
    requests,
    ({ invoked }) => invoked,
    (request) => {
      if (request.outcome !== null) inProgress.add(request);
      else {
        indeterminate.add(sizeOf(request.amount));
        if (request.amount < 0n) lowest += request.amount;
      }
    },
  );
  const completeUntil = cursorOver(
    requests.filter(({ outcome }) => outcome !== null),
    ({ outcome }) => (outcome as Op).index,
    (request, step) => {
      if (step > 0) inProgress.delete(request);
      else inProgress.add(request);
      if (request.outcome?.type !== 'ok') return;
      acknowledged += step;
      lowest += BigInt(step) * request.amount;
    },
  );
  const running = new RunningSum();
  return (observation) => {
    const found = running.apply(observation.changes);
    if (running.nonNumbers > 0 && (observation.size > 1 || amountsIn(observation).length > 0))
      return 'unchecked';
    invokeUntil(observation.completed);
    completeUntil(observation.invoked);
    const open = [...inProgress].map(({ amount }) => amount);
    const low = lowest + total(open.filter((amount) => amount < 0n));
    if (indeterminate.has(found - low, open.map(sizeOf))) return 'passed';
    return mayHideAmounts(observation, acknowledged) ? 'doubtful' : 'violated';
  };
}
