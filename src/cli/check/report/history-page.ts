// Builds the HTML report of a checked history.

import { packageVersion } from '../../../base/package-root.ts';
import { withProcessNames } from '../../../history/import/process-names.ts';
import type { Op } from '../../../history/types.ts';
import { leadingFindings } from '../../../report/failure/account.ts';
import { type FileReportData, filePage } from '../../../report/html/file-page.ts';
import { EVENT_SPACING } from '../../../report/html/format/operations.ts';
import { REPORT_LIMITS, SHARE_BEFORE } from '../../../report/stored/long-run.ts';
import { OperationBuilder } from '../../../report/stored/operation-builder.ts';
import { packWithin } from '../../../report/stored/pack-operations.ts';
import { explainedEvents } from '../../../report/stored/read-operations.ts';
import { readAssets } from '../../../report/stored/write-report.ts';

export interface CheckedHistory
  extends Pick<FileReportData, 'file' | 'subject' | 'results' | 'notes' | 'processNames'> {
  /** Iterated twice, and never held in memory as a whole. */
  readonly events: Iterable<Op>;
}

/** Values are truncated if the timeline's compressed table would be larger. */
const TABLE_BYTES = 1e6;

export function historyPage(checked: CheckedHistory): string {
  return filePage(fileReportData(checked), readAssets());
}

export function fileReportData(
  checked: CheckedHistory,
  eventsMax: number = REPORT_LIMITS.short.events,
): FileReportData {
  const { events, results, processNames, file, subject } = checked;
  const shown = shownRange(checked, eventsMax);
  const explained = new Set(explainedEvents(results));
  const history: Op[] = [];
  const timeline: Op[] = [];
  for (const [call, end] of clientOperations(events)) {
    const both = end === undefined ? [call] : [call, end];
    if (both.some(({ index }) => explained.has(index))) history.push(...both);
    if (call.index <= shown.to && (end ?? call).index >= shown.from) timeline.push(...both);
  }
  const builder = new OperationBuilder();
  for (const op of onEventAxis(timeline)) builder.push(op);
  const { bytes, leftOut } = packWithin(builder.rows(), builder.clipped, TABLE_BYTES, file);
  return {
    ...{ file, subject, processNames, shown },
    ...withProcessNames({ results, history: onEventAxis(history) }, processNames),
    notes: [...checked.notes, ...leftOut],
    operations: bytes,
    version: packageVersion(),
  };
}

/** The events around the first anomaly, or else the last ones. */
function shownRange(
  { events, results }: CheckedHistory,
  eventsMax: number,
): FileReportData['shown'] {
  const indexes = Array.from(events, ({ index }) => index);
  const accused = new Set(leadingFindings(results)[0]?.anomaly.ops);
  const focus = indexes.findLastIndex((index) => accused.size === 0 || accused.has(index));
  const wanted = focus - Math.floor(SHARE_BEFORE * eventsMax);
  const first = Math.max(0, Math.min(wanted, indexes.length - eventsMax));
  const shown = indexes.slice(first, first + eventsMax);
  return { from: shown[0] ?? 0, to: shown.at(-1) ?? 0, isPartial: shown.length < indexes.length };
}

/** Some formats record only completions. Such an event is also its own call. */
function* clientOperations(events: Iterable<Op>): Generator<readonly [call: Op, end?: Op]> {
  const open = new Map<Op['process'], Op>();
  for (const op of events) {
    if (op.process === 'nemesis') continue;
    const call = open.get(op.process);
    open.delete(op.process);
    if (op.type === 'invoke') {
      if (call !== undefined) yield [call];
      open.set(op.process, op);
    } else yield [call ?? { ...op, type: 'invoke' }, op];
  }
  for (const call of open.values()) yield [call];
}

function onEventAxis(events: readonly Op[]): readonly Op[] {
  return events
    .map((op) => ({ ...op, time: op.index * EVENT_SPACING * 1000 }))
    .sort((a, b) => a.index - b.index);
}
