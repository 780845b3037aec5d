// Decides whether a stored run is too long to be shown in full, and which part is shown instead.

import { join } from 'node:path';
import { fileSize } from '../../base/file-size.ts';
import { seek } from '../../history/json-lines.ts';
import { linesBefore, linesFrom, type TextLine } from '../../history/text-lines.ts';
import { RunFile } from '../../run/stored/stored-run.ts';
import type { Span } from '../operations.ts';
import { eventsIn, lastEvent } from './stored-events.ts';

/** The size of a history, or of a part of it. */
export interface Extent {
  readonly events: number;
  readonly bytes: number;
  readonly durationNs: number;
}

export interface ReportLimits {
  /** A run that exceeds this in any dimension is long. */
  readonly short: Extent;
  /** The largest part of a long run that is shown in detail. */
  readonly detail: Extent;
  /** The most bytes of `messages.jsonl` in that part. */
  readonly messageBytes: number;
}

/** These keep the memory for a report, and the size of its page, bounded however long the run is. */
export const REPORT_LIMITS: ReportLimits = {
  // Faults, metrics and logs grow with the duration, even if there are few operations.
  short: { events: 100_000, bytes: 128e6, durationNs: 1_800e9 },
  detail: { events: 50_000, bytes: 8e6, durationNs: 120e9 },
  messageBytes: 32e6,
};

/** The causes of a violation precede it, so most of the detail does too. */
export const SHARE_BEFORE = 0.75;

export function isLongRun(directory: string, { short }: ReportLimits = REPORT_LIMITS): boolean {
  const path = join(directory, RunFile.history);
  const last = lastEvent(path);
  if (last === null) return false;
  return last.index >= short.events || last.time > short.durationNs || fileSize(path) > short.bytes;
}

/** The span around `focusNs` that fits the limits. `path` is a history that ends by `endNs`. */
export function detailAround(path: string, focusNs: number, endNs: number, limits: Extent): Span {
  const position = seek(path, 'time', focusNs);
  const reachNs = (lines: Iterable<TextLine>, share: number): number => {
    const reachNsMax = Math.round(share * limits.durationNs);
    let events = 0;
    for (const { op, offset } of eventsIn(lines)) {
      const distanceNs = Math.abs(op.time - focusNs);
      if (distanceNs >= reachNsMax) break;
      const bytes = Math.abs(offset - position);
      if (++events >= share * limits.events || bytes >= share * limits.bytes) return distanceNs;
    }
    return reachNsMax;
  };
  return {
    from: Math.max(0, focusNs - reachNs(linesBefore(path, position), SHARE_BEFORE)),
    to: Math.min(endNs, focusNs + reachNs(linesFrom(path, position), 1 - SHARE_BEFORE)),
  };
}
