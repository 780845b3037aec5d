// The anomalies of a run, reduced to the fields that identify them in a variant of that run.

import type { Anomaly } from '../../checkers/checker.ts';
import type { RunResults } from '../results/run.ts';

export interface TimedViolation {
  readonly signature: string;
  readonly key: string | null;
  readonly summary: string;
  /** When it was complete, in nanoseconds since the start of the run. */
  readonly time: number;
}

/** `times` holds the end time of each history event; see `OpEnds`. */
export function timedViolations(
  { checkers }: Pick<RunResults, 'checkers'>,
  times: readonly number[],
): readonly TimedViolation[] {
  return Object.entries(checkers).flatMap(([checker, result]) =>
    (result.verdict === 'invalid' ? result.anomalies : []).map((anomaly) => ({
      signature: `${checker}/${anomaly.kind}`,
      key: anomaly.key ?? null,
      summary: anomaly.summary,
      time: completedAt(anomaly, times),
    })),
  );
}

export function completedAt({ ops, details }: Anomaly, times: readonly number[]): number {
  // The violation of an invariant names no operations.
  if (ops.length === 0) return ((details ?? {}) as { readonly time?: number }).time ?? 0;
  return ops.reduce((latest, index) => Math.max(latest, times[index] ?? 0), 0);
}
