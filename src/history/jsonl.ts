// Ordeal's own form of a history, `history.jsonl`: one event a line, written while the run goes on.
// What is read here is a run's record, so nothing is repaired: the first line that is not as the
// recorder writes it is an error that names the line. The exceptions are empty lines, and a last
// line cut short by a killed harness, where the caller allows it.

import { isUtf8 } from 'node:buffer';
import type { Json } from '../base/json.ts';
import { fileLines } from './file-bytes.ts';
import { opOfJson } from './op-shape.ts';
import { badInput, type Place, shortened } from './place.ts';
import type { Op } from './types.ts';

/** How to handle a truncated last line. */
export interface ReadHistoryOptions {
  /** Skips an incomplete last line, such as `kill -9` leaves. Otherwise it is an error. */
  readonly allowTruncated?: boolean;
  /** Called with a one-sentence warning when a line is skipped. */
  readonly onWarning?: (sentence: string) => void;
  /** Called with each event, in order. */
  readonly onEvent?: (op: Op) => void;
}

const BLANKS: ReadonlySet<number> = new Set(Buffer.from(' \t\r'));

/**
 * Reads all events of a `history.jsonl`. Throws `InputError` with `file:line` at the first line
 * that is not an operation, whose index differs from its position, or whose time is earlier than
 * the previous line's.
 */
export function readHistoryFile(path: string, options: ReadHistoryOptions = {}): Op[] {
  return [...historyEvents(path, options)];
}

/** Streams the events that `readHistoryFile` returns. */
export function* historyEvents(path: string, options: ReadHistoryOptions = {}): Generator<Op> {
  for (const { op } of historyEntries(path, options)) yield op;
}

/** Streams each event with the offset of the first byte after its line. */
export function* historyEntries(
  path: string,
  options: ReadHistoryOptions = {},
): Generator<{ readonly op: Op; readonly end: number }> {
  let line = 0;
  let position = 0;
  let time = 0;
  for (const { bytes, end, isUnfinished } of fileLines(path)) {
    line++;
    if (bytes.every((byte) => BLANKS.has(byte))) continue;
    const place = { file: path, line };
    const op = readLine(bytes, place, isUnfinished, options);
    if (op === undefined) return;
    checkSequence(op, position++, time, place);
    time = op.time;
    options.onEvent?.(op);
    yield { op, end };
  }
}

/** The op in one line, without its newline. Throws `InputError`. */
export function parseHistoryLine(text: string, place: Place): Op {
  return opOfJson(parseJsonLine(text, place), place);
}

/**
 * Formats an event as its canonical line, without a newline. Fields are in the order of `Op`, and
 * absent fields are omitted.
 */
export function formatOp(op: Op): string {
  const { index, time, type, process, f, key, value, notes, node, final } = op;
  const error = op.error && { code: op.error.code, text: op.error.text };
  return JSON.stringify({ index, time, type, process, f, key, value, error, notes, node, final });
}

/**
 * Throws `InputError` unless `op` may stand at `position` of a history, after an event at `time`.
 */
export function checkSequence(op: Op, position: number, time: number, place: Place): void {
  if (op.index !== position) {
    throw badInput(
      place,
      `"index" must be ${position}, one more than the previous line, got ${op.index}`,
    );
  }
  if (op.time < time) {
    throw badInput(place, `time goes backwards: ${op.time} ns after ${time} ns`);
  }
}

/** What a line of JSON says. Throws `InputError`. */
export function parseJsonLine(text: string, place: Place): Json {
  if (isTooDeep(text)) throw badInput(place, 'nested too deeply');
  try {
    return JSON.parse(text) as Json;
  } catch (cause) {
    if (text.trim() === '') throw badInput(place, 'expected an operation {…}, found an empty line');
    throw badInput(place, `not JSON: ${shortened(text)}`, undefined, cause);
  }
}

/** As deep as EDN may be; whoever walks through a deeper value runs out of stack. */
const DEPTH_MAX = 512;

function isTooDeep(text: string): boolean {
  // Every bracket is closed, so that only a long line can be deep.
  if (text.length <= 2 * DEPTH_MAX) return false;
  let depth = 0;
  for (const [part] of text.matchAll(/"(?:[^"\\]|\\.)*"|[[{]|[\]}]/g)) {
    if (part === '[' || part === '{') depth++;
    else if (part === ']' || part === '}') depth--;
    if (depth > DEPTH_MAX) return true;
  }
  return false;
}

/** `undefined` for a truncated last line that may be left out. */
function readLine(
  bytes: Buffer,
  place: Place,
  isUnfinished: boolean,
  options: ReadHistoryOptions,
): Op | undefined {
  if (!isUtf8(bytes)) {
    if (!isUnfinished) throw badInput(place, 'not UTF-8 text');
  } else {
    const text = bytes.toString('utf8');
    if (!isUnfinished || isJson(text)) return parseHistoryLine(text, place);
  }
  if (options.allowTruncated !== true) {
    const hint = 'Ordeal was killed while writing the file; the earlier lines are complete';
    throw badInput(place, 'the last line is truncated', hint);
  }
  options.onWarning?.(`${place.file}:${place.line}: ignored the truncated last line`);
  return undefined;
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
