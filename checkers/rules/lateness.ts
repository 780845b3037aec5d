// Separates the violations that a late effect could still resolve from those that are final.

import type { Anomaly, CheckResult } from '../checker.ts';

export function mayResolve({ kind }: Pick<Anomaly, 'kind'>): boolean {
  return kind !== 'duplicate-effect';
}

/** The result of a check whose observations ended before its time was up. */
export function cutShortResult(result: CheckResult): CheckResult {
  if (result.verdict === 'valid') return result;
  if (result.verdict === 'unknown') return { ...result, cause: 'cut-short' };
  const { anomalies, ...rest } = result;
  const proven = anomalies.filter((anomaly) => !mayResolve(anomaly));
  if (proven.length > 0) return { ...result, anomalies: proven };
  const reason = `the run did not wait for late effects, so this is not confirmed: ${anomalies[0]?.summary}`;
  return { ...rest, verdict: 'unknown', reason, cause: 'cut-short' };
}
