// A node's log file: one JSON object per line, `{"time": <ns since the start of the run>, "event":
// …, …}`, whatever the node printed. Lines that are not JSON objects become `{"time": …, "event":
// "output", "text": …}`.

import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { messageOf } from '../../base/errors.ts';
import { openLineFile } from '../../base/line-file.ts';
import { redactLogLine } from '../../base/secrets/redact-json.ts';
import type { Secrets } from '../../base/secrets/secrets.ts';
import { clip } from '../../base/text.ts';
import { createLineSplitter } from '../../node/line-splitter.ts';
import { findErrorLine } from '../lifecycle/error-line.ts';
import { type ReportAssertion, scanLogLine } from './assertion-output.ts';
import type { ProcessEnd, ProcessOutput } from './process-output.ts';

/** Longest line that is kept; the rest of it is cut off. UTF-16 units. */
const TEXT_LENGTH_MAX = 64 * 1024;

/** Assertion lines beyond this total length are checked, but not stored. */
const ASSERTIONS_LENGTH_MAX = 4 * 1024 * 1024;

/** Enough for a long stack trace after an error. */
const LAST_LINES = 1_000;
const SHOWN_LINES = 10;
const QUOTED_LENGTH_MAX = 300;

export interface NodeLog {
  /** Adds raw output of the node, in chunks as they come. */
  write(chunk: string): void;
  /** Passes on assertion output that does not come through the log. */
  readonly reportAssertion: ReportAssertion;
  /** Reports the end of a process, after its last output. */
  reportEnd(end: ProcessEnd): void;
  /** Adds a line of the harness's own. */
  note(event: string, text: string): void;
  /** Forgets the recent lines, so that an earlier incarnation cannot explain the next exit. */
  beginIncarnation(): void;
  /** The current incarnation's last error, or else its last line, or else an empty string. */
  lastLine(): string;
  /** The last lines, oldest first. */
  lastLines(): readonly string[];
  /**
   * Returns why the log is not whole, or null: a full disk must not end the run, and must not go
   * unsaid.
   */
  close(): string | null;
}

/**
 * Opens a node's log; `now` is the run's clock in nanoseconds. `onLine` is told of every line: its
 * event, or its text where it has none.
 */
export function openNodeLog(
  path: string,
  now: () => number,
  onLine: (what: string) => void = () => undefined,
  reportAssertion: ReportAssertion = () => undefined,
  secrets?: Secrets,
  onOutput?: (output: ProcessOutput) => void,
): NodeLog {
  mkdirSync(dirname(path), { recursive: true });
  const file = openLineFile(path);
  let recent = new RecentLines();
  let failure: string | null = null;
  const put = (line: object): void => {
    if (failure !== null) return;
    try {
      file.write(redactLogLine(secrets, JSON.stringify(line)));
    } catch (error) {
      failure = messageOf(error);
    }
  };
  let assertionsLength = 0;
  const add = (whole: string): void => {
    const { line, what } = recent.add(whole);
    const isAssertion = scanLogLine(whole, reportAssertion);
    if (!isAssertion || assertionsLength < ASSERTIONS_LENGTH_MAX) put({ time: now(), ...line });
    if (isAssertion) assertionsLength += whole.length;
    onOutput?.({ kind: 'line', text: whole });
    onLine(what);
  };
  const splitter = createLineSplitter(add, (start) => scanLogLine(start, reportAssertion));
  return {
    write: splitter,
    reportAssertion,
    reportEnd(end) {
      splitter('\n');
      onOutput?.({ kind: 'end', ...end });
    },
    note: (event, text) => put({ time: now(), event, text }),
    beginIncarnation() {
      splitter('\n');
      recent = new RecentLines();
      onOutput?.({ kind: 'start' });
    },
    lastLine: () => recent.lastLine(),
    lastLines: () => recent.lastLines(),
    close() {
      splitter('\n');
      file.close();
      return failure;
    },
  };
}

/** The part of an exit's reason that quotes the log. */
export function quoteLog(log: Pick<NodeLog, 'lastLine' | 'lastLines'>): string {
  const line = log.lastLine();
  if (line === '') return 'no log output';
  const label = line === log.lastLines().at(-1) ? 'last log line' : 'last error';
  return `${label}: ${clip(line, QUOTED_LENGTH_MAX)}`;
}

/** Parses a node's lines, and keeps the latest to explain an exit. See `NodeLog`. */
export class RecentLines {
  readonly #lines: string[] = [];

  /** `what` is the line's event, or its text if it has none. */
  add(whole: string): { readonly line: { readonly event: string }; readonly what: string } {
    const text = clip(whole, TEXT_LENGTH_MAX);
    if (this.#lines.push(text) > LAST_LINES) this.#lines.shift();
    const line = parseLogLine(text);
    return { line, what: line.event === 'output' ? text : line.event };
  }

  lastLine(): string {
    return wordsOf(findErrorLine(this.#lines) ?? this.#lines.at(-1) ?? '');
  }

  lastLines(): readonly string[] {
    return this.#lines.slice(-SHOWN_LINES).map(wordsOf);
  }
}

/** Fields that only a log needs: where a program was when it failed is in the node's file. */
const LOG_ONLY = new Set(['time', 'wall', 'level', 'stack']);

/** What a line says to people: `crashed: ENOSPC: no space left`, and not the JSON of a log. */
function wordsOf(line: string): string {
  const { event, text, ...rest } = parseLogLine(line) as Readonly<Record<string, unknown>>;
  const fields = Object.entries(rest).flatMap(([name, value]) => {
    if (LOG_ONLY.has(name)) return [];
    return [
      `${name} ${typeof value === 'string' ? value.split('\n', 1)[0] : JSON.stringify(value)}`,
    ];
  });
  const said = [...(typeof text === 'string' ? [text] : []), ...fields].join(', ');
  if (event === 'output') return said;
  return said === '' ? String(event) : `${String(event)}: ${said}`;
}

function parseLogLine(line: string): { readonly event: string } {
  if (line.startsWith('{')) {
    try {
      const { time: _, ...rest } = JSON.parse(line) as Record<string, unknown>;
      const { event } = rest;
      if (typeof event === 'string') return { ...rest, event };
    } catch {
      // It only looks like one.
    }
  }
  const output = { event: 'output', text: line };
  return output;
}
