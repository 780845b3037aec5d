// Cuts EDN or a JSON array into the texts of its operations, one at a time, so that a file of any
// size is never held as a whole. It knows strings, comments and brackets, and nothing else; each
// text goes to a real parser.
//   {:type :invoke …}\n{:type :ok …}     operations one after another
//   [{:type :invoke …} {:type :ok …}]    or as the items of one list
//   [0 :invoke :read nil]\n[0 :ok …]      an operation may be a vector, too

import { isUtf8 } from 'node:buffer';
import { LIMITS, overLimit } from '../../base/input/limits.ts';
import { badInput, shortened } from '../place.ts';
import type { Notation } from './formats.ts';
import { JsonCursor } from './json-cursor.ts';
import type { TruncationOptions } from './json-lines.ts';
import type { BlockParser } from './line-blocks.ts';
import type { TransactionScanner } from './transaction-scanner.ts';

export interface FormOptions extends TruncationOptions {
  readonly notation: Notation;
  /** The first bracket opens a list of operations, and is not the first operation itself. */
  readonly isList: boolean;
  /** Tried first on each operation. Those that it reads are not emitted. */
  readonly scanner?: TransactionScanner;
}

const NEWLINE = 0x0a;
const QUOTE = 0x22;
const HASH = 0x23;
const COMMA = 0x2c;
const SEMICOLON = 0x3b;
const BACKSLASH = 0x5c;

/**
 * Bytes that change nothing inside an operation. A newline is not among them, and ends every block.
 */
const MEANS_NOTHING = new Uint8Array(256).fill(1);
for (const character of '\n"\\;()[]{}') MEANS_NOTHING[character.charCodeAt(0)] = 0;

/** What the next byte belongs to. */
type State = 'blank' | 'form' | 'string' | 'string-escape' | 'character' | 'comment';

export class FormSplitter implements BlockParser {
  readonly #file: string;
  readonly #notation: Notation;
  readonly #options: FormOptions;
  readonly #emit: (text: string, line: number) => void;
  #state: State = 'blank';
  /** Where a comment goes back to. */
  #afterComment: 'blank' | 'form' = 'blank';
  /** Brackets open now. */
  #depth = 0;
  /** Depth at which operations stand: 1 in a list, 0 otherwise. */
  #base = 0;
  #hasBegun = false;
  #hasEnded = false;
  /** Commas since the last operation; JSON wants exactly one, EDN does not care. */
  #commas = 0;
  #formCount = 0;
  #line = 1;
  #formLine = 1;
  #pieces: Buffer[] = [];
  #piecesBytes = 0;
  readonly #cursor = new JsonCursor();

  /** `emit` is given the text of each operation and the line on which it starts. */
  constructor(file: string, options: FormOptions, emit: (text: string, line: number) => void) {
    this.#file = file;
    this.#options = options;
    this.#notation = options.notation;
    this.#emit = emit;
  }

  get lineCount(): number {
    return this.#line - 1;
  }

  lines(bytes: Buffer, start: number, end: number): void {
    let from = start;
    for (let at = start; at < end; at++) {
      let byte = bytes[at] as number;
      if (this.#state === 'form') {
        while (MEANS_NOTHING[byte] === 1) byte = bytes[++at] as number;
      }
      const before = this.#state;
      this.#step(byte);
      if (before === 'blank' && this.#state === 'form') {
        from = at;
        at = this.#scanForm(bytes, at);
      } else if (before === 'form' && this.#state === 'blank')
        this.#finishForm(bytes, from, at + 1);
      if (byte === NEWLINE) this.#line++;
    }
    // Blocks are reused by the reader, so the beginning of an unfinished form is copied.
    if (this.#isInForm()) this.#pieces.push(Buffer.from(bytes.subarray(from, end)));
    this.#piecesBytes =
      (this.#pieces.length > 1 ? this.#piecesBytes : 0) + (this.#pieces.at(-1)?.length ?? 0);
    if (this.#piecesBytes > LIMITS.line.max) {
      throw overLimit(`${this.#file}:${this.#formLine}`, LIMITS.line);
    }
  }

  unfinishedLine(bytes: Buffer, start: number, end: number): void {
    this.lines(bytes, start, end);
  }

  /** Throws `InputError` when the text ends in the middle, unless that is allowed. */
  finish(): void {
    const { allowTruncated, onWarning } = this.#options;
    const place = { file: this.#file, line: this.#formLine };
    if (this.#isInForm()) {
      if (!allowTruncated || this.#hidesOthers()) {
        throw badInput(place, 'unterminated operation');
      }
      onWarning(`${place.file}:${place.line}: ignored the truncated last operation`);
    } else if (this.#depth > 0) {
      const end = { file: this.#file, line: this.lineCount };
      if (!allowTruncated) throw badInput(end, 'unterminated list of operations');
      onWarning(`${end.file}:${end.line}: unterminated list of operations`);
    }
  }

  /** A bracket that was never closed in the middle of a file is no torn end: others follow it. */
  #hidesOthers(): boolean {
    const text = Buffer.concat(this.#pieces).toString('utf8');
    return /\n[\s,]*[[{][^\n]*(?::|")(?:type|process|invoke|ok|fail|info)\b/.test(text);
  }

  #isInForm(): boolean {
    if (this.#state === 'blank') return false;
    return this.#state !== 'comment' || this.#afterComment === 'form';
  }

  #step(byte: number): void {
    switch (this.#state) {
      case 'string':
        if (byte === QUOTE) this.#state = 'form';
        else if (byte === BACKSLASH) this.#state = 'string-escape';
        return;
      case 'string-escape':
        this.#state = 'string';
        return;
      case 'character':
        this.#state = 'form';
        return;
      case 'comment':
        if (byte === NEWLINE) this.#state = this.#afterComment;
        return;
      case 'form':
        this.#stepInForm(byte);
        return;
      case 'blank':
        this.#stepBetween(byte);
        return;
    }
  }

  #stepInForm(byte: number): void {
    if (byte === QUOTE) this.#state = 'string';
    else if (byte === 0x5b || byte === 0x7b || (byte === 0x28 && this.#notation === 'edn')) {
      this.#depth++;
    } else if (byte === 0x5d || byte === 0x7d || (byte === 0x29 && this.#notation === 'edn')) {
      if (--this.#depth <= this.#base) this.#state = 'blank';
    } else if (this.#notation === 'edn') {
      if (byte === BACKSLASH) this.#state = 'character';
      else if (byte === SEMICOLON) {
        this.#state = 'comment';
        this.#afterComment = 'form';
      }
    }
  }

  #stepBetween(byte: number): void {
    if (byte <= 0x20) return;
    if (byte === SEMICOLON && this.#notation === 'edn') {
      this.#state = 'comment';
      this.#afterComment = 'blank';
    } else if (byte === COMMA && (this.#notation === 'edn' || this.#base === 1)) {
      this.#commas++;
    } else if (this.#opensList(byte)) {
      this.#base = 1;
      this.#depth = 1;
      this.#hasBegun = true;
    } else if (this.#base === 1 && (byte === 0x5d || byte === 0x29)) {
      this.#closeList();
    } else {
      this.#startForm(byte);
    }
  }

  #opensList(byte: number): boolean {
    if (this.#hasBegun || !this.#options.isList) return false;
    return byte === 0x5b || (byte === 0x28 && this.#notation === 'edn');
  }

  #closeList(): void {
    if (this.#hasEnded) throw this.#complaint('unexpected text after the list of operations');
    if (this.#notation === 'json' && this.#commas > 0) {
      throw this.#complaint('trailing comma after the last operation');
    }
    this.#hasEnded = true;
    this.#depth = 0;
  }

  #startForm(byte: number): void {
    if (this.#hasEnded) throw this.#complaint('unexpected text after the list of operations');
    const isBracket = byte === 0x7b || byte === 0x5b;
    if (!isBracket && (byte !== HASH || this.#notation === 'json')) {
      const found = shortened(String.fromCharCode(byte));
      throw this.#complaint(`expected an operation {…}, found ${found}`);
    }
    if (this.#notation === 'json') this.#checkSeparator();
    this.#hasBegun = true;
    this.#commas = 0;
    this.#formLine = this.#line;
    this.#state = 'form';
    if (isBracket) this.#depth++;
  }

  #checkSeparator(): void {
    const expected = this.#base === 1 && this.#formCount > 0 ? 1 : 0;
    if (this.#commas !== expected) {
      throw this.#complaint(
        expected === 1 ? 'expected one comma between operations' : 'unexpected ,',
      );
    }
  }

  /** Offers the operation that starts at `at` to the scanner. Returns the last byte consumed. */
  #scanForm(bytes: Buffer, at: number): number {
    const cursor = this.#cursor;
    cursor.bytes = bytes;
    cursor.at = at;
    const depth = bytes[at] === HASH ? this.#depth : this.#depth - 1;
    if (depth !== this.#base || !this.#options.scanner?.readForm(cursor, this.#line)) return at;
    this.#state = 'blank';
    this.#depth = depth;
    this.#formCount++;
    return cursor.at - 1;
  }

  #finishForm(bytes: Buffer, from: number, end: number): void {
    const last = bytes.subarray(from, end);
    const whole = this.#pieces.length === 0 ? last : Buffer.concat([...this.#pieces, last]);
    this.#pieces = [];
    this.#formCount++;
    if (!isUtf8(whole))
      throw badInput({ file: this.#file, line: this.#formLine }, 'not UTF-8 text');
    this.#emit(whole.toString('utf8'), this.#formLine);
  }

  #complaint(text: string): Error {
    return badInput({ file: this.#file, line: this.#line }, text);
  }
}
