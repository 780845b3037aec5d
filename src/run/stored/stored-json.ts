// The JSON files of a stored run, checked by the published schemas as they are read: whoever has
// one in hand may rely on its shape, and who changed or damaged it is told where.

import { join } from 'node:path';
import { InputError } from '../../base/errors.ts';
import { LIMITS } from '../../base/input/limits.ts';
import { readText } from '../../base/input/read-file.ts';
import { readJson } from '../../base/input/read-json.ts';
import type { JsonObject } from '../../base/json.ts';
import { packageRoot } from '../../base/package-root.ts';
import { problemIn, type SchemaDocuments, withPointer } from '../../schema/problem.ts';

/** The name of a schema: `schemas/<name>.schema.json`. */
export type StoredSchema =
  | 'test'
  | 'plan'
  | 'results'
  | 'faults'
  | 'status'
  | 'clocks'
  | 'metrics'
  | 'messages'
  | 'origin'
  | 'code-coverage'
  | 'coverage';

/** Those that others refer to. */
const referredTo: readonly StoredSchema[] = ['plan', 'faults'];

const schemas = new Map<StoredSchema, JsonObject>();

/** The published schema of this name. */
export function storedSchema(name: StoredSchema): JsonObject {
  let schema = schemas.get(name);
  if (schema === undefined) {
    const path = join(packageRoot(), 'schemas', `${name}.schema.json`);
    schema = JSON.parse(readText(path, LIMITS.program)) as JsonObject;
    schemas.set(name, schema);
  }
  return schema;
}

/** The schemas that others refer to. */
export function referencedSchemas(): SchemaDocuments {
  return Object.fromEntries(referredTo.map((name) => [`urn:ordeal:${name}`, storedSchema(name)]));
}

export interface StoredJsonOptions {
  /**
   * Whether a field that the schema does not know is a mistake. Later versions add some, which
   * changes nothing for who only looks at a run; who repeats it must know them all.
   */
  readonly strict?: boolean;
  /** What to do about a file that is not as it should be. */
  readonly hint?: string;
}

/** Throws an `InputError` that names the file, and the place in it. */
export function readStoredJson(
  path: string,
  schema: StoredSchema,
  options: StoredJsonOptions = {},
): unknown {
  const value = parseStoredJson(path);
  const problem = storedProblem(value, schema, options);
  if (problem === null) return value;
  throw new InputError({
    message: `${path}: ${problem}`,
    hint: options.hint ?? 'the file is corrupt or was edited',
  });
}

/** What is wrong with a value, in a few words that begin with its place; null where nothing is. */
export function storedProblem(
  value: unknown,
  schema: StoredSchema,
  { strict = false }: StoredJsonOptions = {},
): string | null {
  const problem = problemIn(value, storedSchema(schema), {
    documents: referencedSchemas(),
    strict,
  });
  return problem === null ? null : withPointer(problem);
}

/** Throws an `InputError` where the file is no JSON. */
export function parseStoredJson(path: string): unknown {
  return readJson(path, LIMITS.stored);
}
