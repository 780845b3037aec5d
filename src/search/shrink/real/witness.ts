// Finds the planned faults around the evidence of a finding.

import { objectIn } from '../../../base/json.ts';
import type { FaultRecord } from '../../../faults/fault-record.ts';
import type { RecordedHistory } from '../../../history/recorded-history.ts';
import type { RunResults } from '../../../results/run.ts';
import { faultsAround } from '../../../run/findings/finding-faults.ts';
import type { FaultPlan } from '../../../runtime/faults.ts';
import { isLeaderRole } from '../../../system/roles.ts';
import type { Finding } from '../../../verdict/outcome.ts';

/** Nanoseconds since the start of the run, ascending. Empty if the finding names no time. */
export function witnessTimes(
  { checkers }: Pick<RunResults, 'checkers'>,
  { id, signature }: Pick<Finding, 'id' | 'signature'>,
  history: RecordedHistory,
): readonly number[] {
  for (const [name, result] of Object.entries(checkers)) {
    if (result.verdict !== 'invalid') continue;
    const anomaly = result.anomalies.find(({ kind }) => `${name}/${kind}` === signature);
    if (anomaly === undefined) continue;
    const { ops } = result.diagnoses?.find((each) => each.id === id) ?? anomaly;
    const { time } = objectIn(anomaly.details);
    if (ops.length === 0) return typeof time === 'number' ? [time] : [];
    return ops.flatMap((index) => history.slice(index, index + 1)[0]?.time ?? []);
  }
  return [];
}

export interface Suspects {
  /** Small sets of faults, the most likely cause first. */
  readonly near: readonly FaultPlan[];
  /** Larger sets, the smallest first. */
  readonly wide: readonly FaultPlan[];
}

export function suspectsOf(
  plan: FaultPlan,
  records: readonly FaultRecord[],
  times: readonly number[],
): Suspects {
  const [first = Number.POSITIVE_INFINITY] = times;
  const last = times.at(-1) ?? first;
  const planned = (some: readonly FaultRecord[]): FaultPlan =>
    plan.filter(({ id }) => some.some((each) => each.id === id || each.id.startsWith(`${id}.`)));
  const around = (from: number, until = from): FaultPlan =>
    planned(faultsAround(records, from, until));
  const underFault = times.filter((time) =>
    records.some(({ injectedAt, healedAt }) => injectedAt <= time && time <= healedAt),
  );
  // A crash can lose a write that was acknowledged before it, long before a read shows the loss.
  const [next = last] = records
    .map(({ injectedAt }) => injectedAt)
    .filter((time) => first < time && time < last)
    .sort((a, b) => a - b);
  const likeliest = around(underFault[0] ?? next);
  const begin = Math.min(...faultsAround(records, first, last).map((each) => each.injectedAt));
  const near = [
    ...likeliest.map((fault) => [fault]),
    likeliest,
    around(last),
    around(next),
    // A generated plan opens with its only fault that is certain to outlast a failover.
    plan.slice(0, 1),
  ];
  const wide = [
    around(first, next),
    around(first, last),
    around(begin - 1, last),
    planned(records.filter(({ injectedAt }) => injectedAt <= last)),
  ];
  const hasFaults = ({ length }: FaultPlan): boolean => length > 0;
  return { near: near.filter(hasFaults), wide: wide.filter(hasFaults) };
}

/** By the id of each fault that hit a single node, the role of that node. Empty without a leader. */
export function rolesHit({
  faults,
  failovers,
}: Pick<RunResults, 'faults' | 'failovers'>): ReadonlyMap<string, 'leader' | 'follower'> {
  const roles = new Map<string, 'leader' | 'follower'>();
  for (const { id, hit } of failovers === undefined ? [] : faults) {
    const [role = 'silent'] = hit?.size === 'one' ? hit.roles : [];
    if (role !== 'silent' && role !== 'client')
      roles.set(id, isLeaderRole(role) ? 'leader' : 'follower');
  }
  return roles;
}
