// The maps of which Jepsen's histories consist, as events:
//   {:index 3, :time 9, :type :ok, :process 0, :f :read, :value 4}
// Only `:type` is always there.

import { canonicalJson, type Json, type JsonObject } from '../../base/json.ts';
import { isObject } from '../op-shape.ts';
import { badInput, type Place, quoted } from '../place.ts';
import { isRefusal } from '../refusal.ts';
import type { OpError, OpType } from '../types.ts';
import type { ImportedEvent } from './event.ts';
import { wideTimeOf } from './wide-times.ts';

const TYPES: ReadonlySet<Json | undefined> = new Set<Json>(['invoke', 'ok', 'fail', 'info']);
/** Of the other fields, times and errors among them, no value is compared with another. */
const COMPARED: ReadonlySet<string> = new Set([
  'type',
  'process',
  'f',
  'key',
  'value',
  'position',
  'link',
]);
const MICRO_OPS: ReadonlySet<Json | undefined> = new Set<Json>(['r', 'w', 'append']);

/** Whether the value of this field of an operation must be one that can be compared. */
export function isReadOfJepsen(field: string): boolean {
  return COMPARED.has(field);
}

/**
 * The event in a map, or in one of Knossos' vectors such as [70 :invoke :read nil]; keywords are
 * strings by now. Throws `InputError`.
 */
export function eventOfJepsen(form: Json, place: Place): ImportedEvent {
  const map = Array.isArray(form) ? mapOfVector(form) : form;
  if (!isObject(map)) throw badInput(place, `expected an operation {…}, found ${quoted(form)}`);
  const { type, value, key, time, index, position, link, node } = map;
  if (!TYPES.has(type)) {
    if (isEtcdOperation(map)) throw etcdRefusal(place);
    throw badInput(place, `"type" must be invoke, ok, fail or info, got ${quoted(type)}`);
  }
  const process = processOf(map, place);
  const f = functionOf(map, process, place);
  const error = errorOf(map['error']);
  return {
    type: type as OpType,
    process,
    f,
    key: key === null ? undefined : key,
    value,
    error,
    isRefused: isRefusal(type as OpType, error),
    time: isWhole(time) ? time : undefined,
    wideTime: wideTimeOf(time),
    index: isWhole(index) ? index : undefined,
    line: place.line,
    ...(typeof node === 'string' ? { node } : {}),
    ...(position === undefined ? {} : { position }),
    ...(link === undefined ? {} : { link }),
    ...(map['final?'] === true || map['final'] === true ? { final: true } : {}),
  };
}

function isEtcdOperation({ Input: input, Call: call }: JsonObject): boolean {
  return call !== undefined && isObject(input) && 'LeaseGrant' in input;
}

function etcdRefusal(place: Place): Error {
  return badInput(
    place,
    'this operations.json is only one part of an etcd robustness test report',
    "pass the report's directory to ordeal check",
  );
}

/** True for a list of micro-operations, such as [["append", "x", 1], ["r", "y", null]]. */
export function isTransaction(value: Json | undefined): boolean {
  if (!Array.isArray(value) || value.length === 0) return false;
  return value.every((item) => Array.isArray(item) && item.length >= 2 && MICRO_OPS.has(item[0]));
}

/** Jepsen's `:error` is a keyword, a text, or a list that starts with either. */
export function errorOf(error: Json | undefined): OpError | undefined {
  if (error === undefined || error === null) return undefined;
  const text = typeof error === 'string' ? error : canonicalJson(error);
  const first = Array.isArray(error) ? (error[0] as Json | undefined) : error;
  if (isObject(error) && typeof error['code'] === 'string') {
    return { code: error['code'], text: typeof error['text'] === 'string' ? error['text'] : text };
  }
  const isCode = typeof first === 'string' && /^[\w./-]+$/.test(first);
  return { code: isCode ? first : 'error', text };
}

/** The map that says the same as [process type f value error]; null for any other list. */
function mapOfVector(items: readonly Json[]): JsonObject | null {
  const [process, type, f, value, error] = items;
  if (items.length < 3 || items.length > 5 || !TYPES.has(type)) return null;
  return {
    process: process as Json,
    type: type as Json,
    f: f as Json,
    ...(value === undefined ? {} : { value }),
    ...(error === undefined ? {} : { error }),
  };
}

/** What other tools call the field that is `process` here. */
const OTHER_NAMES = ['client', 'thread', 'worker', 'session', 'pid'] as const;

function processOf(map: JsonObject, place: Place): number | string | undefined {
  const { process } = map;
  if (process === undefined || process === null) {
    const other = OTHER_NAMES.find((name) => map[name] !== undefined && map[name] !== null);
    if (other === undefined) return undefined;
    throw badInput(
      place,
      `the event has "${other}" but no "process"`,
      `rename the field to "process"; a process makes one call at a time and waits for its result`,
    );
  }
  // Some who write JSON keep the mark of the keyword.
  if (typeof process === 'string' && process !== '') return process.replace(/^:(?=.)/, '');
  if (typeof process === 'number' && Number.isSafeInteger(process)) return process;
  throw badInput(place, `"process" must be an integer or a name, got ${quoted(process)}`);
}

function functionOf(map: JsonObject, process: number | string | undefined, place: Place): string {
  const { f } = map;
  if (typeof f === 'string' && f !== '') return f;
  // The transactional checkers of Jepsen never look at `:f`, and recorded histories leave it out.
  if (f === undefined && isTransaction(map['value'])) return 'txn';
  // What others than clients do may have no name, or be more than a name.
  if (typeof process !== 'number' && map['type'] === 'info') {
    return f === undefined || f === null ? 'nemesis' : canonicalJson(f);
  }
  throw badInput(place, `"f" must be a name, got ${quoted(f)}`);
}

function isWhole(value: Json | undefined): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0;
}
