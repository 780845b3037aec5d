// Compares each successful result with its request. Checkers read keys and written values from one
// of the two, so they cannot see a dropped step or a reply for another key.

import { canonicalJson, isObject, type Json, objectIn } from '../base/json.ts';
import { clip } from '../base/text.ts';
import type { PackedHistory } from './packed/packed-history.ts';
import type { OpType } from './types.ts';

/**
 * The part of its request that a result repeats.
 *
 * - `value`: the result may omit or add fields, but changes none.
 * - `steps`: the same `[function, key, value]` steps, with the reads filled in.
 * - `{keys}`: an object whose keys are those listed in this field of the request.
 */
export type Repeats = 'value' | 'steps' | { readonly keys: string; readonly mayOmit?: boolean };

/** By function. An operation without a result (`gives: null`) repeats its value. */
export type ResultContract = Readonly<
  Record<string, { readonly repeats?: Repeats; readonly gives?: string | null }>
>;

/**
 * What a successful result in a history file may be. A value or an element must be of a type that
 * the file writes. All but `element`, `registers` and `id` may also be null.
 */
export type ResultShape =
  /** Any receipt that does not report a failure. */
  | 'update'
  /** The element or a plain acknowledgement. With ids, it is unclear what a dequeue returns. */
  | 'message'
  | 'value'
  | 'element'
  | 'elements'
  /** A list of elements, or one element. */
  | 'batch'
  /** Elements, if it is a list. The checker uses only the last read, and requires a list there. */
  | 'final-elements'
  /** An object of values. */
  | 'registers'
  | 'steps'
  /** A value of any type, but not a status. */
  | 'json'
  | 'id'
  | 'number'
  /** An object or a list. */
  | 'collection'
  | 'any';

/** Whether the operation has no result of its own. */
export function isUpdate({ gives, repeats }: ResultContract[string]): boolean {
  return gives === null || (gives === undefined && repeats === 'value');
}

interface Message {
  readonly f: string;
  readonly key?: Json | undefined;
  readonly value?: Json | undefined;
}

export interface ReplyEvent extends Message {
  readonly type: OpType;
  readonly process: number | string | undefined;
}

const SHOWN_LENGTH = 200;

/** Takes the events of one history in order, and keeps only the outstanding requests. */
export class ReplyCheck {
  readonly #repeats = new Map<string, Repeats>();
  readonly #unit: string;
  readonly #requests = new Map<ReplyEvent['process'], Message>();
  #first: string | null = null;
  #count = 0;

  /** `unit` is what the numbers of events mean in a message. */
  constructor(contract: ResultContract, unit: 'event' | 'line') {
    this.#unit = unit;
    for (const [f, { repeats, gives }] of Object.entries(contract)) {
      if (repeats !== undefined || gives === null) this.#repeats.set(f, repeats ?? 'value');
    }
  }

  /** Describes the first result that does not match its request. Null if all match. */
  get mismatch(): string | null {
    return this.#count > 1 ? `${this.#first} (and ${this.#count - 1} similar)` : this.#first;
  }

  push(event: ReplyEvent, number: number): void {
    const { type, process } = event;
    if (process === 'nemesis') return;
    if (type === 'invoke') this.#requests.set(process, event);
    // Any other process continues, and replacing its entry is faster than deleting it.
    else if (type === 'info') this.#requests.delete(process);
    else if (type === 'ok') {
      const request = this.#requests.get(process);
      if (request !== undefined) this.compare(request, event, number);
    }
  }

  /** Takes a whole file. Transactions are unpacked only if their codes differ. */
  pushPacked(history: PackedHistory): void {
    const requests = new Map<ReplyEvent['process'], number>();
    for (let at = 0; at < history.length; at++) {
      const { type, f, isClient } = history.kindAt(at);
      if (type === 'invoke') requests.set(history.processAt(at), at);
      const call = isClient && type === 'ok' ? requests.get(history.processAt(at)) : undefined;
      if (call === undefined) continue;
      const repeats = this.#repeats.get(f);
      const isSettled =
        repeats === undefined ||
        (repeats === 'value' && !history.repeatsRequests) ||
        history.transactions.haveSameSteps(history.transactionAt(call), history.transactionAt(at));
      if (isSettled && history.keyAt(call) === history.keyAt(at)) continue;
      this.compare(
        { f, key: history.keyAt(call), value: history.valueAt(call) },
        { f, key: history.keyAt(at), value: history.valueAt(at) },
        history.lineAt(at),
      );
    }
  }

  compare(request: Message, result: Message, number: number): void {
    const problem = problemOf(request, result, this.#repeats.get(request.f));
    if (problem === null || this.#count++ > 0) return;
    const place = number > 0 ? `${this.#unit} ${number}: ` : '';
    this.#first = `${place}the result does not match its request (${problem}): requested ${show(request)}, got ${show(result)}`;
  }
}

function show({ f, key, value }: Message): string {
  const parts = [key, value].flatMap((part) => (part === undefined ? [] : JSON.stringify(part)));
  return clip([f, ...parts].join(' '), SHOWN_LENGTH);
}

function problemOf(request: Message, result: Message, repeats?: Repeats): string | null {
  if (request.f !== result.f) return 'another function';
  if (result.key !== undefined && isChanged(request.key, result.key)) return 'another key';
  if (repeats === undefined) return null;
  if (repeats === 'steps') return problemOfSteps(request.value, result.value);
  if (repeats === 'value') return contradicts(request.value, result.value) ? 'another value' : null;
  const listed = objectIn(request.value)[repeats.keys];
  if (!Array.isArray(listed) || !isObject(result.value)) return null;
  const [expected, found] = [new Set(listed.map(String)), Object.keys(result.value)];
  if (found.some((key) => !expected.has(key))) return 'another key';
  return found.length < expected.size && repeats.mayOmit !== true ? 'a key is missing' : null;
}

/** Jepsen's clients may fill in what a request leaves `nil`. */
function isChanged(sent: Json = null, returned: Json = null): boolean {
  return sent !== returned && sent !== null && canonicalJson(sent) !== canonicalJson(returned);
}

/** A plain acknowledgement, such as `true` or `"OK"`, contradicts no value. */
function contradicts(sent: Json = null, returned: Json = null): boolean {
  if (sent === returned || sent === null || returned === null) return false;
  if (Array.isArray(sent) && Array.isArray(returned)) {
    return (
      sent.length !== returned.length || sent.some((item, at) => contradicts(item, returned[at]))
    );
  }
  if (isObject(sent) && isObject(returned)) {
    return Object.keys(sent).some((field) => contradicts(sent[field], returned[field]));
  }
  if (typeof sent === 'object' || typeof sent !== typeof returned) return false;
  return !isAcknowledgement(returned);
}

export function isAcknowledgement(value: Json): boolean {
  return value === true || (typeof value === 'string' && /^(?:ok|true|)$/i.test(value));
}

function problemOfSteps(sent: Json = null, returned: Json = null): string | null {
  if (!isSteps(sent)) return null;
  if (!isSteps(returned)) return 'not a list of steps';
  if (sent.length !== returned.length) return 'another number of steps';
  for (let at = 0; at < sent.length; at++) {
    const part = changedPart(sent[at] as Step, returned[at] as Step);
    if (part === null) continue;
    // A multi-get may return its keys in any order.
    const isReordered = [...sent, ...returned].every(isRead) && keysOf(sent) === keysOf(returned);
    return isReordered ? null : `another ${part} in step ${at + 1}`;
  }
  return null;
}

type Step = readonly Json[];

function changedPart(sent: Step, returned: Step): string | null {
  if (sent[0] !== returned[0]) return 'function';
  if (sent[0] === 'poll') return null;
  if (isChanged(sent[1], returned[1])) return 'key';
  // In Jepsen's Kafka workload, a send returns [offset, message].
  const value = sent[0] === 'send' && Array.isArray(returned[2]) ? returned[2][1] : returned[2];
  return !isRead(sent) && isChanged(sent[2], value) ? 'value' : null;
}

export function isSteps(value: Json | undefined): value is readonly Step[] {
  return Array.isArray(value) && value.every(Array.isArray);
}

/** `rp` is Elle's predicate read. */
export function isRead(step: Step): boolean {
  const name = step[0];
  return name === 'r' || name === 'read' || name === 'rp' || name === 'poll';
}

function keysOf(steps: readonly Step[]): string {
  return String(steps.map(([, key = null]) => canonicalJson(key)).sort());
}
