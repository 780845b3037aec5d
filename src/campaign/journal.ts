// The journal of a campaign: what was begun and what came of it, one JSON object a line, only ever
// added to. What ended is with the kernel before the next cell begins, and on the disk if it cannot
// be repeated, so that a campaign goes on after a `kill -9`, or after a power failure, where it
// was.

import { closeSync, existsSync, fsyncSync, openSync, truncateSync } from 'node:fs';
import { hostMonotonicMs } from '../base/clock.ts';
import { HarnessError, InputError, messageOf } from '../base/errors.ts';
import { checkJsonSize } from '../base/input/read-json.ts';
import { writeWhole } from '../base/line-file.ts';
import { completeLines } from '../history/text-lines.ts';
import type { StoredSoftware } from '../software/types.ts';
import { type Attempt, CAMPAIGN_FORMAT } from './types.ts';

/** The first line. */
export interface JournalHeader {
  readonly type: 'campaign';
  readonly format: number;
  readonly name: string;
  readonly version: string;
  readonly planHash: string;
  /** `2/8`, or null for the whole plan. */
  readonly shard: string | null;
  /** ISO 8601, UTC. */
  readonly startedAt: string;
  /** Absent before version 0.4, and if only bundled systems are tested. */
  readonly software?: StoredSoftware | undefined;
}

/** The others. */
export type JournalLine =
  /** Ordeal was started, once more or for the first time. */
  | {
      readonly type: 'session';
      readonly at: string;
      readonly pid: number;
      /** The paths that this session did not count as software. */
      readonly outputs?: readonly string[] | undefined;
    }
  /** A run begins; `directory` is its folder below `--out`. */
  | { readonly type: 'start'; readonly cell: string; readonly directory: string }
  | { readonly type: 'end'; readonly cell: string; readonly attempt: Attempt };

export interface ReadJournal {
  readonly header: JournalHeader;
  readonly lines: readonly JournalLine[];
  /** Bytes up to the end of the last whole line. */
  readonly length: number;
}

/**
 * Reads a journal. A last line without its end is what a killed harness leaves, and is left out;
 * null where not even the first line is whole. Throws an `InputError` that names the line where
 * anything else is wrong.
 */
export function readJournal(path: string): ReadJournal | null {
  let header: JournalHeader | null = null;
  const lines: JournalLine[] = [];
  let length = 0;
  for (const { text, end } of completeLines(path)) {
    length = end;
    if (header === null) {
      header = parseHeader(path, text);
      continue;
    }
    const number = lines.length + 2;
    const line = parseLine(path, text, number);
    if (!isJournalLine(line)) throw damaged(`${path}:${number}: invalid journal entry`);
    lines.push(line);
  }
  return header && { header, lines, length };
}

/**
 * Whose journal it is; what comes after the first line is not looked at. Null and throws as
 * `readJournal`.
 */
export function readJournalHeader(path: string): JournalHeader | null {
  const [first] = completeLines(path);
  return first === undefined ? null : parseHeader(path, first.text);
}

function parseHeader(path: string, text: string): JournalHeader {
  const header = parseLine(path, text, 1) as JournalHeader | null;
  if (header?.type !== 'campaign' || typeof header.format !== 'number') {
    throw damaged(`${path}:1: not a campaign journal`);
  }
  const { format, version } = header;
  if (format <= CAMPAIGN_FORMAT) return header;
  const hint = `it was written by Ordeal ${version}: use that version or a newer one`;
  throw new InputError({ message: `${path}:1: journal format ${format} is not supported`, hint });
}

function isJournalLine(value: unknown): value is JournalLine {
  const line = value as (Partial<Record<string, unknown>> & { attempt?: unknown }) | null;
  if (line?.['type'] === 'session') {
    const { outputs = [] } = line;
    return Array.isArray(outputs) && outputs.every((path) => typeof path === 'string');
  }
  if (typeof line?.['cell'] !== 'string') return false;
  if (line['type'] === 'start') return typeof line['directory'] === 'string';
  const attempt = line.attempt as Partial<Attempt> | null | undefined;
  return line['type'] === 'end' && typeof attempt?.end?.kind === 'string';
}

function parseLine(path: string, text: string, line: number): unknown {
  checkJsonSize(text, `${path}:${line}`);
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw damaged(`${path}:${line}: not JSON: ${messageOf(cause)}`, cause);
  }
}

function damaged(message: string, cause?: unknown): InputError {
  return new InputError({ message, hint: 'restart the campaign without --resume', cause });
}

/** How long lines that can be had again may be without being forced to the disk. */
const SYNC_INTERVAL_MS = 1_000;

/** When a line has to be on the disk. */
export type Durability =
  /** Before `add` returns. */
  | 'now'
  /** Within about a second: a power failure may take it back, and what it says can be had again. */
  | 'soon';

export class Journal {
  readonly #path: string;
  #file: number | null;
  #broken = false;
  #syncedAtMs = hostMonotonicMs();

  private constructor(path: string) {
    this.#path = path;
    this.#file = openSync(path, 'a');
  }

  /** `lines` go out in one write with the header, so that a kill cannot separate them. */
  static create(path: string, header: JournalHeader, lines: readonly JournalLine[] = []): Journal {
    const journal = new Journal(path);
    journal.#write([header, ...lines], 'now');
    return journal;
  }

  /** Goes on with a journal, behind its last whole line. */
  static reopen(path: string, { length }: ReadJournal): Journal {
    if (existsSync(path)) truncateSync(path, length);
    return new Journal(path);
  }

  /**
   * Adds a line; it is with the kernel when this returns. Throws a `HarnessError` when the disk
   * refuses it.
   */
  add(line: JournalLine, durability: Durability): void {
    this.#write([line], durability);
  }

  /** What was added last is on the disk when this returns. */
  close(): void {
    const file = this.#file;
    if (file === null) return;
    this.#file = null;
    try {
      this.#try(() => fsyncSync(file));
    } finally {
      closeSync(file);
    }
  }

  #write(lines: readonly (JournalHeader | JournalLine)[], durability: Durability): void {
    const file = this.#file;
    if (file === null) return;
    const now = hostMonotonicMs();
    this.#try(() => {
      if (this.#broken) throw new Error('an earlier line could not be written');
      const bytes = Buffer.from(lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
      // Whatever came after half a line would be lost with it.
      this.#broken = true;
      writeWhole(file, bytes);
      this.#broken = false;
      if (durability === 'soon' && now - this.#syncedAtMs < SYNC_INTERVAL_MS) return;
      fsyncSync(file);
      this.#syncedAtMs = now;
    });
  }

  #try(act: () => void): void {
    try {
      act();
    } catch (cause) {
      throw new HarnessError({
        message: `${this.#path} cannot be written: ${messageOf(cause)}`,
        hint: 'free some disk space, then continue with --resume',
        cause,
      });
    }
  }
}
