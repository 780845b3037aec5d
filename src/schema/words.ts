// How a value that is not as its schema says is complained about.

import type { Json, JsonObject } from '../base/json.ts';
import { hintFor } from '../base/suggest.ts';
import { clip } from '../base/text.ts';

/** A whole schema, or a part of one. */
export type Schema = JsonObject | boolean;

export interface SchemaProblem {
  /** JSON pointer to what is wrong: `/3/until`; empty for the whole value. */
  readonly path: string;
  /** After the path: `must be a whole number; it is "x"`. */
  readonly message: string;
  /** What would do, where there is a choice of names. */
  readonly hint?: string;
  /** The field that should not be there, where that is what is wrong. */
  readonly field?: string;
}

const typeWords: Readonly<Record<string, string>> = {
  array: 'a list',
  boolean: 'true or false',
  integer: 'a whole number',
  null: 'null',
  number: 'a number',
  object: 'an object',
  string: 'a text',
};

export function isOfType(value: Json, type: string): boolean {
  return type === 'integer' ? Number.isInteger(value) : type === typeOf(value);
}

export function typeOf(value: Json): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : typeof value;
}

export function notOfType(value: Json, types: readonly string[], path: string): SchemaProblem {
  const words = types.map((each) => typeWords[each] ?? each).join(' or ');
  return { path, message: `must be ${words}; it is ${shown(value)}` };
}

export function notOneOf(value: Json, choices: readonly Json[], path: string): SchemaProblem {
  const names = choices.map(String);
  const [only = ''] = names;
  if (names.length === 1) return { path, message: `must be ${only}; it is ${shown(value)}` };
  const message = `must be one of ${names.join(', ')}; it is ${shown(value)}`;
  return typeof value === 'string'
    ? { path, message, hint: hintFor(value, names) }
    : { path, message };
}

export function shown(value: Json): string {
  return clip(JSON.stringify(value), 60);
}
