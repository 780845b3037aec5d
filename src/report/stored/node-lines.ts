// What the nodes logged and said of themselves, merged and in order of time.

import { join } from 'node:path';
import type { JsonObject } from '../../base/json.ts';
import { requestIdsIn } from '../../base/request-ids.ts';
import { rangeOf, readJsonLines } from '../../history/json-lines.ts';
import type { RunResults } from '../../results/run.ts';
import type { MetricLine } from '../../run/metrics/metric-log.ts';
import { logFiles, logLineOf } from '../../run/stored/stored-logs.ts';
import { RunFile } from '../../run/stored/stored-run.ts';
import { findingsOf } from '../failure/account.ts';
import { type RequestLogLine, requestIdsOf } from '../failure/request-logs.ts';
import type { ClockSample, LogLine, NodeState } from '../html/report-data.ts';
import type { Span } from '../operations.ts';

/** Lines that a report holds; of longer logs, the part around what broke. */
const LINES_MAX = 20_000;
/** For each request and node, so that a retry loop does not hide the other nodes. */
const REQUEST_LINES_MAX = 6;
/** A sample is written when its node replies, so it may follow samples that are this much later. */
const DISORDER_NS = 30e9;

export interface NodeLines {
  readonly lines: readonly LogLine[];
  readonly omitted: number;
  readonly bad: number;
}

/** `momentNs`: where to look first when not all lines fit; null for the end of the run. */
export function readNodeLogs(directory: string, momentNs: number | null, span?: Span): NodeLines {
  let kept: LogLine[] = [];
  let [total, bad] = [0, 0];
  const trim = (): void => {
    kept.sort((a, b) => a.time - b.time);
    kept = around(kept, momentNs);
  };
  for (const { node, path } of logFiles(directory)) {
    bad += readJsonLines(path, (line) => {
      total++;
      if (!isOutside(line, span)) kept.push(logLineOf(node, line));
      if (kept.length >= 2 * LINES_MAX) trim();
      return true;
    });
  }
  trim();
  return { lines: kept, omitted: total - kept.length, bad };
}

/** The lines of the whole run that mention a request of an anomaly, in order of time. */
export function readRequestLogs(
  directory: string,
  results: RunResults | null,
): readonly RequestLogLine[] {
  const ids = (results === null ? [] : findingsOf(results)).flatMap(({ anomaly }) =>
    requestIdsOf(anomaly),
  );
  if (ids.length === 0) return [];
  const found = logFiles(directory).flatMap(({ node, path }) => {
    const byId = new Map<string, RequestLogLine[]>(ids.map((id) => [id, []]));
    readJsonLines(path, (line) => {
      // A time in nanoseconds can look like an integer id.
      for (const id of new Set(requestIdsIn(JSON.stringify({ ...line, time: null })))) {
        const kept = byId.get(id);
        if (kept !== undefined && kept.length < REQUEST_LINES_MAX)
          kept.push({ id, ...logLineOf(node, line) });
      }
      return true;
    });
    return [...byId.values()].flat();
  });
  return found.sort((a, b) => a.time - b.time);
}

/** Lines of a file that a report is made from, and how many others could not be read. */
export interface Samples<T> {
  readonly samples: readonly T[];
  readonly bad: number;
}

/** With a span: the changes in it, and each node's status at its start. */
export function readStatuses(directory: string, span?: Span): Samples<NodeState> {
  const samples: NodeState[] = [];
  const initial = new Map<string, NodeState>();
  const bad = readJsonLines(join(directory, RunFile.status), (line) => {
    const { time, node, role, leader, details, membership, version } = line;
    if (typeof time !== 'number' || typeof node !== 'string') return false;
    const object = details !== null && typeof details === 'object' && !Array.isArray(details);
    const term = object ? (details as JsonObject)['term'] : undefined;
    const state: NodeState = {
      time,
      node,
      role: typeof role === 'string' ? role : null,
      leader: typeof leader === 'string' ? leader : null,
      ...(typeof term === 'number' ? { term } : {}),
      ...(typeof membership === 'string' ? { membership } : {}),
      ...(typeof version === 'string' ? { version } : {}),
    };
    if (span !== undefined && time < span.from) initial.set(node, state);
    else if (!isOutside(line, span)) samples.push(state);
    return true;
  });
  return { samples: [...initial.values(), ...samples], bad };
}

/** The measured clocks of the nodes, where the run recorded them. */
export function readClocks(directory: string, span?: Span): Samples<ClockSample> {
  const samples: ClockSample[] = [];
  const bad = readSamples(join(directory, RunFile.clocks), span, ({ time, node, offsetMs }) => {
    if (typeof time !== 'number' || typeof node !== 'string') return false;
    if (typeof offsetMs !== 'number') return false;
    samples.push({ time, node, offsetMs });
    return true;
  });
  return { samples, bad };
}

/** What the nodes counted and measured, where the run recorded it. */
export function readMetrics(directory: string, span?: Span): Samples<MetricLine> {
  const samples: MetricLine[] = [];
  const bad = readSamples(join(directory, RunFile.metrics), span, ({ time, node, values }) => {
    const isObject = typeof values === 'object' && values !== null && !Array.isArray(values);
    if (typeof time !== 'number' || typeof node !== 'string' || !isObject) return false;
    const numbers = Object.entries(values).filter(([, value]) => typeof value === 'number');
    samples.push({ time, node, values: Object.fromEntries(numbers) as MetricLine['values'] });
    return true;
  });
  return { samples, bad };
}

/** Like `readJsonLines`, but reads little more of the file than the span, if there is one. */
function readSamples(
  path: string,
  span: Span | undefined,
  take: (line: JsonObject) => boolean,
): number {
  const range = span && rangeOf(path, { from: span.from - DISORDER_NS, to: span.to + DISORDER_NS });
  return readJsonLines(path, (line) => isOutside(line, span) || take(line), range);
}

function isOutside({ time }: JsonObject, span: Span | undefined): boolean {
  return span !== undefined && typeof time === 'number' && (time < span.from || time > span.to);
}

function around(lines: LogLine[], momentNs: number | null): LogLine[] {
  if (lines.length <= LINES_MAX) return lines;
  const found = momentNs === null ? -1 : lines.findIndex((line) => line.time >= momentNs);
  const middle = found < 0 ? lines.length : found;
  const from = Math.max(0, Math.min(middle - LINES_MAX / 2, lines.length - LINES_MAX));
  return lines.slice(from, from + LINES_MAX);
}
