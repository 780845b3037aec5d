// When the leading finding of a run happened.

import type { History } from '../../history/types.ts';
import type { RunResults } from '../../results/run.ts';
import { operationsAt, type Span } from '../operations.ts';
import { leadingFindings, relevantSpan } from './account.ts';
import { insideDetails } from './anomaly-details.ts';

/** From the first to the last event that the anomaly names. */
export function violationSpan(history: History, results: RunResults | null): Span | null {
  const finding = results === null ? undefined : leadingFindings(results)[0];
  if (finding === undefined) return null;
  const inside = insideDetails(finding);
  if (inside !== null) return { from: inside.time, to: inside.time };
  const named = new Set(finding.anomaly.ops);
  const first = history.find((op) => named.has(op.index));
  const last = history.findLast((op) => named.has(op.index));
  return first === undefined || last === undefined ? null : { from: first.time, to: last.time };
}

/** The best single time to look at, since the events of an anomaly may be hours apart. */
export function violationTime(history: History, results: RunResults | null): number | null {
  const finding = results === null ? undefined : leadingFindings(results)[0];
  if (results === null || finding === undefined) return null;
  return relevantSpan(finding, operationsAt(history, finding.anomaly.ops), results)?.to ?? null;
}

/** The part of a violation's span that lies in `detail`; null unless `timeNs` lies in it. */
export function violationWithin(
  detail: Span,
  span: Span | null,
  timeNs: number | null,
): Span | null {
  if (span === null || timeNs === null || timeNs < detail.from || timeNs > detail.to) return null;
  const inside = (time: number): number => (time < detail.from || time > detail.to ? timeNs : time);
  const [from, to] = [inside(span.from), inside(span.to)];
  return { from: Math.min(from, to), to };
}
