// Reads the node metrics that changed most around a run's violation.

import type { History } from '../../history/types.ts';
import type { RunResults } from '../../results/run.ts';
import { violationSpan, violationTime, violationWithin } from '../failure/violation-time.ts';
import { movedMost } from '../overview/metrics.ts';
import { isLongRun } from './long-run.ts';
import { readMetrics } from './node-lines.ts';

/** Of a long run, only the metrics this close to the violation are read. */
const MARGIN_NS = 60e9;

export function readMovedMetrics(
  directory: string,
  history: History,
  results: RunResults,
): ReturnType<typeof movedMost> {
  const span = violationSpan(history, results);
  if (span === null) return [];
  if (!isLongRun(directory)) return movedMost(readMetrics(directory).samples, span);
  const time = violationTime(history, results) ?? span.to;
  const near = { from: Math.max(0, time - MARGIN_NS), to: time + MARGIN_NS };
  const { samples } = readMetrics(directory, near);
  return movedMost(samples, violationWithin(near, span, time), near.from);
}
