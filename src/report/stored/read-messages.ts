// Reads and packs the messages of a report.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { formatMoment } from '../../base/duration.ts';
import { count } from '../../base/text.ts';
import {
  type ByteRange,
  rangeOf,
  readJsonLines,
  seek,
  WHOLE_FILE,
} from '../../history/json-lines.ts';
import { RunFile } from '../../run/stored/stored-run.ts';
import { packMessages } from '../html/format/messages.ts';
import type { Span } from '../operations.ts';
import { SHARE_BEFORE } from './long-run.ts';
import { MessageBuilder } from './message-builder.ts';
import { deflate, type Packed } from './pack-operations.ts';

/** Message bodies are embedded this close to the violation. */
const BODIES_BEFORE_NS = 1.5e9;
const BODIES_AFTER_NS = 0.3e9;

/** Selects the messages sent in a span, or as many bytes of them around `focusNs` as allowed. */
export interface MessageSelection {
  readonly detail: Span;
  readonly focusNs: number;
  readonly bytesMax: number;
}

/** Null if the run stored no messages. Only the messages near `bodies` keep their body. */
export function readMessages(
  directory: string,
  bodies: Span | null,
  selection?: MessageSelection,
): Packed | null {
  const path = join(directory, RunFile.messages);
  if (!existsSync(path)) return null;
  const builder = new MessageBuilder(
    (time) =>
      bodies !== null &&
      time >= bodies.from - BODIES_BEFORE_NS &&
      time <= bodies.to + BODIES_AFTER_NS,
  );
  const range = selection === undefined ? WHOLE_FILE : selectedRange(path, selection);
  const bad = readJsonLines(path, (line) => builder.push(line), range);
  if (selection !== undefined) {
    // Otherwise the last messages would seem never to arrive.
    const later = { start: range.end, end: range.end + selection.bytesMax };
    readJsonLines(
      path,
      (line) => (line['event'] === 'received' || line['event'] === 'lost') && builder.push(line),
      later,
    );
  }
  const rows = builder.rows();
  const sentAt = (row: number): string => formatMoment(1000 * (rows.sentAt.at(row) ?? 0));
  const leftOut = [
    ...(bad > 0 ? [`${count(bad, 'line')} of ${RunFile.messages} could not be read.`] : []),
    selection === undefined
      ? 'Message bodies are included only around the violation; messages.jsonl has all of them.'
      : `Messages are included only from ${sentAt(0)} to ${sentAt(-1)}, and their bodies only around ${formatMoment(selection.focusNs)}; messages.jsonl has all of them.`,
  ];
  return { bytes: deflate(packMessages(rows)), leftOut };
}

function selectedRange(path: string, { detail, focusNs, bytesMax }: MessageSelection): ByteRange {
  const { start, end } = rangeOf(path, detail);
  const earliest = seek(path, 'time', focusNs) - Math.round(SHARE_BEFORE * bytesMax);
  const first = Math.max(start, earliest);
  return { start: first, end: Math.min(end, first + bytesMax) };
}
