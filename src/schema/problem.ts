// Validates a value against a JSON Schema, and reports the most useful error with its path.

import type { JsonObject } from '../base/json.ts';
import type { SchemaOptions } from './compile.ts';
import { createExplainer, type Explain } from './explain.ts';
import type { SchemaProblem } from './messages.ts';
import { type Accepts, loadPrecompiled } from './precompiled.ts';

export type { SchemaDocuments, SchemaOptions } from './compile.ts';
export type { SchemaProblem } from './messages.ts';

interface Validator {
  readonly accepts: Accepts | null;
  explain?: Explain;
}

const strictValidators = new WeakMap<JsonObject, Validator>();
const lenientValidators = new WeakMap<JsonObject, Validator>();

/**
 * Returns null if the value is valid. Validators are cached by schema object, so pass the same
 * `documents` with each use of a schema.
 */
export function problemIn(
  value: unknown,
  schema: JsonObject,
  options: SchemaOptions = {},
): SchemaProblem | null {
  const { strict = true } = options;
  const validators = strict ? strictValidators : lenientValidators;
  const validator = validators.get(schema) ?? { accepts: loadPrecompiled(schema, strict) };
  validators.set(schema, validator);
  if (validator.accepts?.(value) === true) return null;
  validator.explain ??= createExplainer(schema, options);
  return validator.explain(value);
}

/** The keys and list positions of a JSON pointer: `/a/0` gives `['a', '0']`. */
export function keysOf(pointer: string): readonly string[] {
  const keys = pointer.split('/').slice(1);
  return keys.map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
}

/** For JSON files: `/spec/keys: expected an integer, got 1.5`. */
export function withPointer({ path, message }: SchemaProblem): string {
  return path === '' ? message : `${path}: ${message}`;
}

/** For YAML and TypeScript: `matrix.nodes: expected an integer, got "many"`. */
export function withDottedPath({ path, message }: SchemaProblem): string {
  return path === '' ? message : `${keysOf(path).join('.')}: ${message}`;
}
