// Refuses a history file in which a successful result cannot be data. Other tools record statuses
// such as `:exhausted` in the same field as values, and a checker would report those as violations.

import { isObject, type Json } from '../base/json.ts';
import { badInput, quoted } from './place.ts';
import { REFUSED_BY_FALSE } from './refusal.ts';
import { isAcknowledgement, isRead, type ResultShape } from './replies.ts';

const FAILURE = /^:?(?:fail(?:ed|ure)?|error|timed?[-_ ]?out|unavailable|aborted|unknown)$/i;
const OTHER_STATUS =
  /^:?(?:ok|done|success|empty|exhausted|none|nil|null|missing|absent|not[-_ ]?found)$/i;
/** No status is longer, so longer strings skip both expressions. */
const STATUS_LENGTH_MAX = 12;
/** The readers keep a number that a double would round as a string. */
const WIDE_NUMBER = /^(?:-?\d{16,}|-?\d+(?:e-?|\/)\d+|##-?Inf)$/;

const HINT =
  'an ok event holds the data that was read or written; record a status as a fail or info event, or in another field';

const EXPECTED: Readonly<Record<ResultShape, string>> = {
  update: 'the value of its request',
  message: 'the enqueued element',
  value: 'a value',
  element: 'an element',
  elements: 'a list of elements',
  batch: 'a list of elements',
  'final-elements': 'a list of elements',
  registers: 'an object of values',
  steps: 'a list of steps',
  json: 'a value',
  id: 'an id',
  number: 'a number',
  collection: 'an object or a list',
  any: 'anything',
};

interface Sighting {
  readonly f: string;
  readonly value: Json;
  readonly line: number;
}

/**
 * Files may hold values of any type, so a value that was read is compared with the types that the
 * file writes. A wrong value of such a type is left to the checkers. Methods throw `InputError`.
 */
export class ShapeCheck {
  readonly #file: string;
  readonly #written = new Set<string>();
  readonly #pieces = new Set<string>();
  /** The first result of each kind that had not been written when it was returned. */
  readonly #unwritten = new Map<string, Sighting>();
  /** Saves a lookup in `#written` for most events. */
  #hasNumbers = false;

  constructor(file: string) {
    this.#file = file;
  }

  /** Takes an initial value, or one that a client tried to write. */
  wrote(value: Json = null): void {
    if (value === null || (this.#hasNumbers && typeof value === 'number')) return;
    this.#hasNumbers ||= typeof value === 'number';
    this.#written.add(kindOf(value));
    if (typeof value === 'string') this.#written.add('string');
  }

  /** Takes a piece of a string. Appended pieces may happen to spell a status. */
  appended(piece: Json | undefined): void {
    if (typeof piece === 'string' && /^[a-z]{1,11}$/i.test(piece)) this.#pieces.add(piece);
  }

  /** Takes the argument of an update. */
  requested(f: string, value: Json = null): void {
    this.wrote(f === 'cas' && Array.isArray(value) ? value.at(-1) : value);
  }

  /** Takes one value that was read. Null, 0 and '' are usual for a key that was never written. */
  read(f: string, value: Json | undefined, line: number): void {
    if ((!value && value !== false) || (this.#hasNumbers && typeof value === 'number')) return;
    const kind = kindOf(value);
    if (this.#written.has(kind) || this.#unwritten.has(kind)) return;
    this.#unwritten.set(kind, { f, value, line });
  }

  /** Takes the steps of a transaction, whatever its outcome. */
  wroteSteps(steps: Json | undefined): void {
    for (const step of Array.isArray(steps) ? steps : []) {
      if (Array.isArray(step) && !isRead(step)) this.wrote(step[2]);
    }
  }

  /** Takes a successful result. An update that repeats its request need not be passed. */
  returned(f: string, shape: ResultShape, result: Json | undefined, line: number): void {
    const value = result ?? null;
    if (this.#fits(f, shape, value, line)) return;
    const text = `expected ${EXPECTED[shape]} as the result of ${f}, got ${quoted(value)}`;
    throw badInput({ file: this.#file, line }, text, HINT);
  }

  /** Call it after the last event, because a write may be recorded after the read that saw it. */
  finish(): void {
    for (const [kind, { f, value, line }] of this.#unwritten) {
      // A file without writes does not show which types are data.
      if (this.#written.has(kind) || (this.#written.size === 0 && !isStatus(value))) continue;
      if ([...this.#pieces].some((piece) => kind.endsWith(piece))) continue;
      const reason = isStatus(value)
        ? 'which looks like a status and was never written'
        : `but no ${kind} was written`;
      const hint = `${HINT}; for a register's first value, use --initial`;
      throw badInput({ file: this.#file, line }, `${f} returned ${quoted(value)}, ${reason}`, hint);
    }
  }

  #fits(f: string, shape: ResultShape, value: Json, line: number): boolean {
    switch (shape) {
      case 'update':
        return !reportsFailure(f, value);
      case 'message':
        if (!isAcknowledgement(value)) this.read(f, value, line);
        return true;
      case 'value':
      case 'element':
        this.read(f, value, line);
        return value !== null || shape === 'value';
      case 'elements':
      case 'batch':
      case 'final-elements':
        if (Array.isArray(value)) for (const element of value) this.read(f, element, line);
        else if (shape === 'batch') this.read(f, value, line);
        return shape !== 'elements' || value === null || Array.isArray(value);
      case 'registers':
        if (isObject(value)) for (const each of Object.values(value)) this.read(f, each, line);
        return isObject(value);
      case 'steps':
        for (const step of Array.isArray(value) ? value : []) {
          const isPlainRead = Array.isArray(step) && (step[0] === 'r' || step[0] === 'read');
          if (isPlainRead && !Array.isArray(step[2])) this.read(f, step[2], line);
        }
        return value === null || Array.isArray(value);
      case 'json':
        if (isStatus(value)) this.read(f, value, line);
        return true;
      case 'id':
        return value !== null && typeof value !== 'boolean' && !isStatus(value);
      case 'number':
        return value === null || kindOf(value) === 'number';
      case 'collection':
        return typeof value === 'object';
      case 'any':
        return true;
    }
  }
}

/** Such an update may not have happened, although its event says `ok`. */
function reportsFailure(f: string, value: Json): boolean {
  return value === false
    ? REFUSED_BY_FALSE.has(f)
    : typeof value === 'string' && FAILURE.test(value);
}

function isStatus(value: Json): boolean {
  if (typeof value !== 'string' || value.length > STATUS_LENGTH_MAX) return false;
  return FAILURE.test(value) || OTHER_STATUS.test(value);
}

/** The JSON type. Each status is a kind of its own, so that it stands out among other strings. */
function kindOf(value: Json): string {
  if (typeof value !== 'string') return Array.isArray(value) ? 'list' : typeof value;
  if (isStatus(value)) return value;
  return WIDE_NUMBER.test(value) ? 'number' : 'string';
}
