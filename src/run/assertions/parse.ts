// Parses one line in the local output format of the Antithesis SDKs.

import { type Json, type JsonObject, objectIn } from '../../base/json.ts';
import { clip } from '../../base/text.ts';

export type AssertionType =
  'always' | 'alwaysOrUnreachable' | 'sometimes' | 'reachable' | 'unreachable';

export interface Assertion {
  readonly type: AssertionType;
  readonly message: string;
  /** False if the line only declares the assertion. */
  readonly hit: boolean;
  readonly condition: boolean;
  /** `src/bank.go:12 (withdraw)` */
  readonly location: string | null;
  readonly details: Json;
}

export type ParsedLine =
  | { readonly kind: 'assertion'; readonly assertion: Assertion }
  | { readonly kind: 'malformed'; readonly reason: string }
  /** The SDK's version, guidance or a lifecycle event. */
  | { readonly kind: 'other' };

/** The program controls this text, so it is cut to a few lines to keep the results readable. */
const TEXT_LENGTH_MAX = 300;

export function parseAssertionLine(line: string): ParsedLine {
  if (line.trim() === '') return { kind: 'other' };
  // A logger may put a prefix before the object. NUL bytes are left where lines were erased.
  const object = line.includes('\0')
    ? null
    : (objectAt(line, line.indexOf('{')) ?? objectAt(line, line.indexOf('{"antithesis_assert"')));
  if (object === null) return malformed('expected a JSON object');
  if ('antithesis_assert' in object) return parseFields(objectIn(object['antithesis_assert']));
  // Early versions of the Rust SDK write the fields without a wrapper.
  if ('assert_type' in object && 'hit' in object) return parseFields(object);
  return line.includes('"antithesis_assert"')
    ? malformed('expected antithesis_assert at the top level')
    : { kind: 'other' };
}

function objectAt(line: string, start: number): JsonObject | null {
  if (start < 0) return null;
  const text = line.slice(start);
  // Python writes these numbers, which JSON does not have.
  return parse(text) ?? parse(text.replace(/(?<=[ [])(?:NaN|-?Infinity)(?=[,\]}])/g, 'null'));
}

function parse(text: string): JsonObject | null {
  try {
    return JSON.parse(text) as JsonObject;
  } catch {
    return null;
  }
}

function parseFields(fields: JsonObject): ParsedLine {
  const { id, message = id, hit = true, must_hit: mustHit, condition, details = null } = fields;
  const { assert_type: assertType, location } = fields;
  if (typeof message !== 'string') return malformed('message: expected a string');
  if (typeof hit !== 'boolean') return malformed('hit: expected a boolean');
  let type: AssertionType;
  if (assertType === 'reachability') {
    if (typeof mustHit !== 'boolean') return malformed('must_hit: expected a boolean');
    type = mustHit ? 'reachable' : 'unreachable';
  } else if (assertType === 'always' || assertType === 'sometimes') {
    if (hit && typeof condition !== 'boolean') return malformed('condition: expected a boolean');
    type = assertType === 'always' && mustHit === false ? 'alwaysOrUnreachable' : assertType;
  } else {
    return malformed('assert_type: expected always, sometimes or reachability');
  }
  const assertion: Assertion = {
    type,
    // A slice would keep the whole of a huge message in memory.
    message: Buffer.from(clip(message, TEXT_LENGTH_MAX)).toString(),
    hit,
    condition: condition === true,
    location: locationText(objectIn(location)),
    details,
  };
  return { kind: 'assertion', assertion };
}

function locationText({ file, begin_line: line, function: name }: JsonObject): string | null {
  if (typeof file !== 'string' || file === '') return null;
  const place = typeof line === 'number' && line > 0 ? `${file}:${line}` : file;
  return clip(typeof name === 'string' && name ? `${place} (${name})` : place, TEXT_LENGTH_MAX);
}

function malformed(reason: string): ParsedLine {
  return { kind: 'malformed', reason };
}
