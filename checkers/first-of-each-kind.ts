// Limits a list of anomalies without losing a kind, so that an accepted kind cannot hide another.

import type { Anomaly } from './checker.ts';
import { groupBy } from './group-by.ts';

/** The kinds are in the order in which they first occur. */
export function firstOfEachKind(anomalies: readonly Anomaly[], limit = 1): Anomaly[] {
  return [...groupBy(anomalies, ({ kind }) => kind).values()].flatMap((ofKind) =>
    ofKind.slice(0, limit),
  );
}
