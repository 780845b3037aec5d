// Finds the successful results of a history file that cannot be data. Other tools record statuses
// such as `:exhausted` in the same field as values, and a checker would report those as violations.

import type { InputError } from '../base/errors.ts';
import { isObject, type Json } from '../base/json.ts';
import { badInput, type Place, quoted } from './place.ts';
import { REFUSED_BY_FALSE } from './refusal.ts';
import { isAcknowledgement, isRead, type ResultShape } from './replies.ts';

const FAILURE = /^:?(?:fail(?:ed|ure)?|error|timed?[-_ ]?out|unavailable|aborted|unknown)$/i;
const OTHER_STATUS =
  /^:?(?:ok|done|success|empty|exhausted|none|nil|null|missing|absent|not[-_ ]?found)$/i;
/** No status is longer, so longer strings skip both expressions. */
const STATUS_LENGTH_MAX = 12;
/** The readers keep a number that a double would round as a string. */
const WIDE_NUMBER = /^(?:-?\d{16,}|-?\d+(?:e-?|\/)\d+|##-?Inf)$/;
/** A collection's method may return `false` for an element that it did not take. */
const INSERTIONS: ReadonlySet<string> = new Set([
  'add',
  'append',
  'broadcast',
  'enqueue',
  'insert',
  'push',
  'push-back',
  'push-front',
]);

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
  readonly positions: [number, ...number[]];
}

/** The results of a file that cannot be data. */
export interface MalformedResults {
  readonly positions: ReadonlySet<number>;
  /** Whether all of them are updates that report a failure. */
  readonly areUpdates: boolean;
  /** Names one of them, for a file whose verdict depends on them. */
  readonly error: InputError;
  /** The same, for a file that gets a verdict. */
  readonly note: string;
}

/**
 * Files may hold values of any type, so a value that was read is compared with the types that the
 * file writes. A wrong value of such a type is left to the checkers.
 */
export class ShapeCheck {
  readonly #placeOf: (at: number) => Place;
  readonly #malformed = new Set<number>();
  #error: InputError | null = null;
  #areUpdates = true;
  readonly #written = new Set<string>();
  readonly #pieces = new Set<string>();
  /** The results of each kind that had not been written when they were returned. */
  readonly #unwritten = new Map<string, Sighting>();
  /** Saves a lookup in `#written` for most events. */
  #hasNumbers = false;

  constructor(placeOf: (at: number) => Place) {
    this.#placeOf = placeOf;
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
  read(f: string, value: Json | undefined, at: number): void {
    if ((!value && value !== false) || (this.#hasNumbers && typeof value === 'number')) return;
    const kind = kindOf(value);
    if (this.#written.has(kind)) return;
    const earlier = this.#unwritten.get(kind);
    if (earlier === undefined) this.#unwritten.set(kind, { f, value, positions: [at] });
    else earlier.positions.push(at);
  }

  /** Takes the steps of a transaction, whatever its outcome. */
  wroteSteps(steps: Json | undefined): void {
    for (const step of Array.isArray(steps) ? steps : []) {
      if (Array.isArray(step) && !isRead(step)) this.wrote(step[2]);
    }
  }

  /** Takes a successful result. An update that repeats its request need not be passed. */
  returned(f: string, shape: ResultShape, result: Json | undefined, at: number): void {
    const value = result ?? null;
    if (this.#fits(f, shape, value, at)) return;
    const text = `expected ${EXPECTED[shape]} as the result of ${f}, got ${quoted(value)}`;
    this.#error ??= badInput(this.#placeOf(at), text, HINT);
    this.#malformed.add(at);
    this.#areUpdates &&= shape === 'update';
  }

  /** Call it after the last event, because a write may be recorded after the read that saw it. */
  finish(): MalformedResults | null {
    for (const [kind, { f, value, positions }] of this.#unwritten) {
      // A file without writes does not show which types are data.
      if (this.#written.has(kind) || (this.#written.size === 0 && !isStatus(value))) continue;
      if ([...this.#pieces].some((piece) => kind.endsWith(piece))) continue;
      const reason = isStatus(value)
        ? 'which looks like a status and was never written'
        : `but no ${kind} was written`;
      const hint = `${HINT}; for a register's first value, use --initial`;
      const text = `${f} returned ${quoted(value)}, ${reason}`;
      this.#error ??= badInput(this.#placeOf(positions[0]), text, hint);
      for (const at of positions) this.#malformed.add(at);
      this.#areUpdates = false;
    }
    const [error, positions] = [this.#error, this.#malformed];
    if (error === null) return null;
    const others = positions.size > 1 ? ` (and ${positions.size - 1} more)` : '';
    const note = `${error.message}${others}; such a result cannot prove a violation`;
    return { positions, areUpdates: this.#areUpdates, error, note };
  }

  #fits(f: string, shape: ResultShape, value: Json, at: number): boolean {
    switch (shape) {
      case 'update':
        return !reportsFailure(f, value);
      case 'message':
        if (!isAcknowledgement(value)) this.read(f, value, at);
        return true;
      case 'value':
      case 'element':
        this.read(f, value, at);
        return value !== null || shape === 'value';
      case 'elements':
      case 'batch':
      case 'final-elements':
        if (Array.isArray(value)) for (const element of value) this.read(f, element, at);
        else if (shape === 'batch') this.read(f, value, at);
        return shape !== 'elements' || value === null || Array.isArray(value);
      case 'registers':
        if (isObject(value)) for (const each of Object.values(value)) this.read(f, each, at);
        return isObject(value);
      case 'steps':
        for (const step of Array.isArray(value) ? value : []) {
          const isPlainRead = Array.isArray(step) && (step[0] === 'r' || step[0] === 'read');
          if (isPlainRead && !Array.isArray(step[2])) this.read(f, step[2], at);
        }
        return value === null || Array.isArray(value);
      case 'json':
        if (isStatus(value)) this.read(f, value, at);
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
export function reportsFailure(f: string, value: Json | undefined): boolean {
  return value === false
    ? REFUSED_BY_FALSE.has(f) || INSERTIONS.has(f)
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
