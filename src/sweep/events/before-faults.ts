// Decides whether a finding of a cluster's run was proven before the run's first fault.

import { InputError } from '../../base/errors.ts';
import { objectIn } from '../../base/json.ts';
import type { RunResults } from '../../results/run.ts';
import { type Finding, idOf } from '../../verdict/outcome.ts';
import { readActivity } from '../write-gaps/read-activity.ts';
import { diagnosisOf } from './symptoms.ts';

/** Considers the evidence that reports show. False if it does not prove the violation by itself. */
export function precedesFaults(finding: Finding, results: RunResults, directory: string): boolean {
  const { scenarios, faults, checkers, guarantee } = results;
  // A race delays its node before its first fault.
  if (scenarios === undefined || scenarios.some(({ race }) => race)) return false;
  if (faults.length === 0) return false;
  const first = Math.min(...faults.map(({ injectedAt }) => injectedAt));
  const diagnosis = diagnosisOf(finding, results);
  if (diagnosis?.ops.length) {
    // The evidence of a loss ends at the first read without the write, when a node may still have it.
    return !idOf(finding).includes('lost-write') && endedBefore(first, diagnosis.ops, directory);
  }
  const [anomaly] = Object.entries(checkers).flatMap(([name, result]) =>
    result.verdict === 'invalid'
      ? result.anomalies.filter(({ kind }) => finding.signature === `${name}/${kind}`)
      : [],
  );
  if (anomaly?.ops.length)
    // Only the check of a consistency model lists a whole proof. A lost message has only its send.
    return guarantee?.consistency !== undefined && endedBefore(first, anomaly.ops, directory);
  const { time } = objectIn(anomaly?.details);
  return typeof time === 'number' && time < first;
}

/** An index may be that of an invocation, whose result came later. */
function endedBefore(time: number, indices: readonly number[], directory: string): boolean {
  try {
    const { operations, times } = readActivity(directory, []);
    const open = operations.filter(({ to }) => to >= time).map(({ from }) => from);
    return indices
      .map((index) => times[index] ?? Number.POSITIVE_INFINITY)
      .every((at) => at < time && !open.includes(at));
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}
