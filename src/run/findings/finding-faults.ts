// The kinds of fault under which a finding occurred. A known entry can be limited to some of them.

import type { Anomaly } from '../../../checkers/checker.ts';
import type { FaultsOf } from '../../../checkers/diagnosis/diagnose.ts';
import { RECOVERY } from '../../../checkers/recovery.ts';
import type { JsonObject } from '../../base/json.ts';
import type { FaultRecord } from '../../faults/fault-record.ts';
import type { RecordedHistory } from '../../history/recorded-history.ts';

/**
 * The faults that were active between two times, in nanoseconds, and those that ended last before:
 * their effects, such as a replica that is behind, can last for any time.
 */
export function faultsAround(
  faults: readonly FaultRecord[],
  from: number,
  until: number,
): readonly FaultRecord[] {
  const begun = faults.filter(({ injectedAt }) => injectedAt <= until);
  if (begun.some(({ injectedAt, healedAt }) => injectedAt <= from && from <= healedAt))
    return begun.filter(({ healedAt }) => healedAt >= from);
  const last = begun
    .filter(({ healedAt }) => healedAt < from)
    .sort((a, b) => b.healedAt - a.healedAt)[0];
  return begun.filter(({ healedAt }) => healedAt >= (last?.injectedAt ?? from));
}

export function faultsOfOccurrences(
  history: RecordedHistory,
  faults: readonly FaultRecord[],
): FaultsOf {
  const timeOf = (index = 0): number => history.slice(index, index + 1)[0]?.time ?? 0;
  return ({ ops }) => kindsOf(faultsAround(faults, timeOf(ops[0]), timeOf(ops.at(-1))));
}

/**
 * An anomaly without a time may have occurred under each kind of fault of its run. Checks other than
 * `recovery` report only the first time, so their anomalies may have recurred under each later fault.
 */
export function faultsOfAnomalies(
  checker: string,
  anomalies: readonly Anomaly[],
  faults: readonly FaultRecord[],
): readonly (readonly string[])[] {
  const times = anomalies.map(({ details }) => (details as JsonObject | undefined)?.['time']);
  if (times.length === 0 || !times.every((time) => typeof time === 'number'))
    return kindsOf(faults).map((kind) => [kind]);
  const first = times.reduce((a, b) => Math.min(a, b));
  const later = checker === RECOVERY ? [] : faults.filter(({ injectedAt }) => injectedAt > first);
  const all = [
    ...times.map((time) => kindsOf(faultsAround(faults, time, time))),
    ...later.map(({ kind }) => [kind]),
  ];
  return [...new Map(all.map((kinds) => [kinds.join(), kinds])).values()];
}

function kindsOf(faults: readonly FaultRecord[]): readonly string[] {
  return [...new Set(faults.map(({ kind }) => kind))].sort();
}
