// The lines in which Jepsen prints its operations: process, type, function, value and error, with
// tabs between them. In `history.txt` they stand by themselves; in `jepsen.log` they
// follow the name of the logger:
//   0	:invoke	:write	3
//   INFO  jepsen.util - 3	:invoke	:cas	[0 4]
//   INFO  jepsen.util - 3	:info	:cas	:timed-out
// After `:fail` and `:info` a keyword in place of the value is the error. Other messages, and the
// errors of operations, may continue over several lines.

import { isUtf8 } from 'node:buffer';
import { InputError } from '../../base/errors.ts';
import type { Json } from '../../base/json.ts';
import { badInput, type Place, shortened } from '../place.ts';
import { isRefusal } from '../refusal.ts';
import type { OpError, OpType } from '../types.ts';
import type { EventSink } from './event.ts';
import { ednForms } from './jepsen-forms.ts';
import { errorOf } from './jepsen-op.ts';
import type { TruncationOptions } from './json-lines.ts';
import type { BlockParser } from './line-blocks.ts';
import type { Remarks } from './remarks.ts';

/** A message of the logger that prints operations; newer versions call it jepsen.print. */
const MESSAGE = /\bjepsen\.(?:util|print)(?: -|:)?\s+(.*)$/s;
/** The start of an operation, damaged or not. The same logger prints other messages too. */
const OPERATION = /^(?:(?:\d+|:\S+)\s+:|\S+\s+:(?:invoke|ok|fail|info)\b|\d+$)/;
const FIELDS = /^(\d+|:?[\w.-]+)\s+:(\w+)\s+(?::([^\s]+)|nil)(?:\s+(.*))?$/s;
/** The function of a nemesis may be any value, such as [:clock :bump]. */
const NEMESIS_FIELDS = /^(:nemesis)\s+:(\w+)\s+([^\t]+)(?:\t(.*))?$/s;
/** The first line of a message of any logger. */
const HEADER = /\b(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b.*\s[\w.$-]+(?: -|:)(?:\s|$)/;
const TEST_START = /\bjepsen\.core(?: -|:)?\s+Running test\b/;

export interface JepsenLogOptions extends TruncationOptions {
  /** The lines are operations and nothing else, as in `history.txt`. */
  readonly isBare: boolean;
}

export class JepsenLog implements BlockParser {
  readonly #file: string;
  readonly #sink: EventSink;
  readonly #remarks: Remarks;
  readonly #options: JepsenLogOptions;
  #line = 0;
  /** The message above may continue on the next line. */
  #mayContinue = false;
  #hasOperations = false;

  constructor(file: string, sink: EventSink, remarks: Remarks, options: JepsenLogOptions) {
    this.#file = file;
    this.#sink = sink;
    this.#remarks = remarks;
    this.#options = options;
  }

  get lineCount(): number {
    return this.#line;
  }

  lines(bytes: Buffer, start: number, end: number): void {
    for (let at = start; at < end;) {
      const newline = bytes.indexOf(0x0a, at);
      this.#line++;
      this.#read(bytes.subarray(at, newline), { file: this.#file, line: this.#line });
      at = newline + 1;
    }
  }

  unfinishedLine(bytes: Buffer, start: number, end: number): void {
    if (!this.#options.allowTruncated) {
      this.lines(bytes, start, end);
      return;
    }
    // What is left of it may look whole: 12 where 123 was read.
    this.#line++;
    const place = `${this.#file}:${this.#line}`;
    this.#options.onWarning(`${place}: ignored the truncated last line`);
  }

  #read(bytes: Buffer, place: Place): void {
    const text = bytes.toString('utf8').trimEnd();
    if (text === '') return;
    const { isBare } = this.#options;
    const message = isBare ? text : MESSAGE.exec(text)?.[1];
    if (message !== undefined && (OPERATION.test(message) || (isBare && !this.#mayContinue))) {
      if (!isUtf8(bytes)) throw badInput(place, 'not UTF-8 text');
      this.#push(message, place);
      return;
    }
    if (!this.#mayContinue && message === undefined && !HEADER.test(text)) {
      if (!isUtf8(bytes)) throw badInput(place, 'not UTF-8 text');
      throw badInput(place, `expected a jepsen.util log line, found ${shortened(text)}`);
    }
    if (this.#hasOperations && TEST_START.test(text)) {
      throw badInput(place, 'a second test starts here', 'check the log of one test at a time');
    }
    this.#mayContinue = true;
    this.#remarks.add('log', place.line);
  }

  #push(operation: string, place: Place): void {
    const fields = FIELDS.exec(operation) ?? NEMESIS_FIELDS.exec(operation) ?? [];
    const [, process = '', type = '', f = '', rest = ''] = fields;
    if (!/^(?:invoke|ok|fail|info)$/.test(type)) {
      const expected = 'process, :invoke, :ok, :fail or :info, function and value';
      throw badInput(place, `expected ${expected}, found ${shortened(operation)}`);
    }
    const isNemesis = process === ':nemesis';
    const read = isNemesis ? nemesisValueAndError : valueAndError;
    const { value, error } = read(type as OpType, rest, place);
    this.#mayContinue = isNemesis || error !== undefined;
    this.#hasOperations = true;
    this.#sink.push({
      type: type as OpType,
      process: /^\d+$/.test(process) ? Number(process) : process.replace(':', ''),
      f: f === '' ? 'nemesis' : f,
      key: undefined,
      value,
      error,
      isRefused: isRefusal(type as OpType, error),
      time: undefined,
      index: undefined,
      line: place.line,
    });
  }
}

interface ValueAndError {
  readonly value: Json | undefined;
  readonly error: OpError | undefined;
}

/** What stands behind the function; an error is printed as it is, and need be no EDN. */
function valueAndError(type: OpType, rest: string, place: Place): ValueAndError {
  const tab = rest.indexOf('\t');
  if (tab >= 0) {
    const [value] = ednForms(rest.slice(0, tab), place);
    return { value, error: printedError(rest.slice(tab + 1).trim(), place) };
  }
  const forms = ednForms(rest, place);
  if (forms.length > 2) throw badInput(place, `too many fields: ${shortened(rest)}`);
  const isError = (type === 'fail' || type === 'info') && rest.startsWith(':');
  return {
    value: isError ? undefined : forms[0],
    error: errorOf(isError ? forms[0] : forms[1]),
  };
}

/** No checker compares what the nemesis returns, so a value that is not EDN is kept as text. */
function nemesisValueAndError(type: OpType, rest: string, place: Place): ValueAndError {
  try {
    return valueAndError(type, rest, place);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return { value: rest, error: undefined };
  }
}

function printedError(text: string, place: Place): OpError | undefined {
  try {
    const forms = ednForms(text, place);
    if (forms.length === 1) return errorOf(forms[0]);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
  }
  return errorOf(text);
}
