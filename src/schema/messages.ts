// The wording of schema errors: what was expected, and what was found.

import type { ErrorObject } from 'ajv';
import type { Json } from '../base/json.ts';
import { closest } from '../base/suggest.ts';
import { clip, count } from '../base/text.ts';

export interface SchemaProblem {
  /** JSON pointer to the invalid value, such as `/3/until`; empty for the root. */
  readonly path: string;
  /** `expected an integer, got "x"` */
  readonly message: string;
  /** A suggestion, if a name is misspelt or unknown. */
  readonly hint?: string;
  /** The key, if the error is an unknown field of the object at `path`. */
  readonly field?: string;
  /** The schema's description of the value. */
  readonly description?: string;
  /** How many other places have errors; absent if none. */
  readonly otherPlaces?: number;
}

const SHOWN_MAX = 60;

const typeNames: Readonly<Record<string, string>> = {
  array: 'a list',
  boolean: 'a boolean',
  function: 'a function',
  integer: 'an integer',
  null: 'null',
  number: 'a number',
  object: 'an object',
  string: 'a string',
};

/** `error` must come from an ajv instance with `verbose` set. */
export function describeError(error: ErrorObject, path: string): SchemaProblem {
  const { keyword, params, data } = error;
  switch (keyword) {
    case 'type':
      return wrongType(data, [params['type']].flat(), path);
    case 'callable':
      return wrongType(data, ['function'], path);
    case 'const':
      return notOneOf(data, [params['allowedValue']], path);
    case 'enum':
      return notOneOf(data, params['allowedValues'], path);
    case 'required':
      return missingField([params['missingProperty']], path);
    case 'additionalProperties': {
      const known = Object.keys(error.parentSchema?.['properties'] ?? {});
      return unknownField(params['additionalProperty'], known, path);
    }
    case 'not': {
      const { required = [] } = error.schema as { readonly required?: readonly string[] };
      const what = required.length === 0 ? shown(data) : `field ${required.map(shown).join(', ')}`;
      return { path, message: `${what} is not allowed here` };
    }
    case 'false schema':
      return { path, message: `${shown(data)} is not allowed here` };
    default:
      return { path, message: `expected ${expectation(error)}, got ${shown(data)}` };
  }
}

function expectation({ keyword, params }: ErrorObject): string {
  const { limit } = params;
  switch (keyword) {
    case 'minimum':
      return `at least ${limit}`;
    case 'maximum':
      return `at most ${limit}`;
    case 'exclusiveMinimum':
      return `more than ${limit}`;
    case 'minLength':
      return `at least ${count(limit, 'character')}`;
    case 'minItems':
      return `at least ${count(limit, 'item')}`;
    case 'minProperties':
      return `at least ${count(limit, 'field')}`;
    case 'uniqueItems':
      return 'a list without duplicates';
    case 'pattern':
      return `a string matching ${params['pattern']}`;
    case 'oneOf':
      return 'a value that matches exactly one alternative';
    default:
      return `a value that satisfies the schema's ${keyword}`;
  }
}

export function wrongType(value: unknown, types: readonly string[], path: string): SchemaProblem {
  const names = [...new Set(types)].map((type) => typeNames[type] ?? type);
  return { path, message: `expected ${names.join(' or ')}, got ${shown(value)}` };
}

export function notOneOf(value: unknown, choices: readonly Json[], path: string): SchemaProblem {
  const names = [...new Set(choices.map(String))];
  const expected = names.length === 1 ? shown(choices[0]) : `one of ${names.join(', ')}`;
  const message = `expected ${expected}, got ${shown(value)}`;
  const near = typeof value === 'string' ? closest(value, names) : null;
  return near === null ? { path, message } : { path, message, hint: `did you mean ${near}?` };
}

/** One of `names` is required. */
export function missingField(names: readonly string[], path: string): SchemaProblem {
  return { path, message: `missing field ${[...new Set(names)].map(shown).join(' or ')}` };
}

function unknownField(field: string, known: readonly string[], path: string): SchemaProblem {
  const near = closest(field, known);
  const valid = known.length === 0 ? 'no fields are allowed' : `valid fields: ${known.join(', ')}`;
  const hint = near === null ? valid : `did you mean ${near}?`;
  return { path, message: `unknown field ${shown(field)}`, hint, field };
}

/** The name of a value's type in a schema. */
export function typeOf(value: unknown): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : typeof value;
}

/** A short form of any value, including those from a config in TypeScript that are not JSON. */
export function shown(value: unknown): string {
  if (typeof value === 'function') return 'a function';
  if (value instanceof Promise) return 'a promise';
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value !== 'object' && typeof value !== 'string') return String(value);
  try {
    return clip(JSON.stringify(value), SHOWN_MAX);
  } catch {
    // It is circular, or contains a bigint.
    return Array.isArray(value) ? 'a list' : 'an object';
  }
}
