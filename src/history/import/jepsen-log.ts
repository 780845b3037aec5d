// The lines in which Jepsen prints its operations: process, type, function, value and error, with
// tabs between them. In `history.txt` they stand by themselves; in the logs of early tests they
// follow the name of the logger:
//   0	:invoke	:write	3
//   INFO  jepsen.util - 3	:invoke	:cas	[0 4]
//   INFO  jepsen.util - 3	:info	:cas	:timed-out
// After `:fail` and `:info` a keyword in place of the value is the error.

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

/** The line of an operation: what follows the name of the logger. */
const OPERATION = /\bjepsen\.util(?: -|:)?\s+(.*)$/;
const FIELDS = /^(\d+|:?[\w.-]+)\s+:(\w+)\s+(?::([^\s]+)|nil)(?:\s+(.*))?$/;
/** A line of another logger, which says nothing about operations. */
const OTHER_LOGGER =
  /\b(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b.*\s(?!jepsen\.util\b)[\w.$-]+(?: -|:)\s/;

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
    for (let at = start; at < end; ) {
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
    this.#options.onWarning(`${place}: left out the last line, which is cut short`);
  }

  #read(bytes: Buffer, place: Place): void {
    if (!isUtf8(bytes)) throw badInput(place, 'not UTF-8 text');
    const text = bytes.toString('utf8').trimEnd();
    if (text === '') return;
    const operation = this.#options.isBare ? text : OPERATION.exec(text)?.[1];
    if (operation === undefined) {
      if (!OTHER_LOGGER.test(text)) {
        throw badInput(place, `expected a log line of jepsen.util, found ${shortened(text)}`);
      }
      this.#remarks.add('log', place.line);
      return;
    }
    this.#push(operation, place);
  }

  #push(operation: string, place: Place): void {
    const [, process = '', type = '', f = '', rest = ''] = FIELDS.exec(operation) ?? [];
    if (!/^(?:invoke|ok|fail|info)$/.test(type)) {
      const expected = 'process, :invoke, :ok, :fail or :info, function and value';
      throw badInput(place, `expected ${expected}, found ${shortened(operation)}`);
    }
    const { value, error } = valueAndError(type as OpType, rest, place);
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

function printedError(text: string, place: Place): OpError | undefined {
  try {
    const forms = ednForms(text, place);
    if (forms.length === 1) return errorOf(forms[0]);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
  }
  return errorOf(text);
}
