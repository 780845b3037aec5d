// Counts each node's operations in equal intervals of time.

import { FAIL, OK, type OperationRows } from '../html/format/operations.ts';
import type { NodeActivity } from '../html/report-data.ts';
import type { Span } from '../operations.ts';

const INTERVALS = 100;

/** An operation counts where it began, so that a timeout appears under the fault that caused it. */
export function nodeActivity(rows: OperationRows, { from, to }: Span): readonly NodeActivity[] {
  const activity = rows.nodes.map((node) => ({
    node,
    intervals: Array.from({ length: INTERVALS }, () => ({ ok: 0, fail: 0, info: 0 })),
  }));
  const intervalNs = Math.max(1, to - from) / INTERVALS;
  for (let row = 0; row < rows.size; row++) {
    const intervals = activity[rows.node[row] as number]?.intervals;
    if (intervals === undefined) continue;
    const place = Math.floor(((rows.invokedAt[row] as number) * 1000 - from) / intervalNs);
    const counts = intervals[Math.max(0, Math.min(INTERVALS - 1, place))]!;
    const outcome = rows.outcome[row];
    counts[outcome === OK ? 'ok' : outcome === FAIL ? 'fail' : 'info']++;
  }
  return activity;
}
