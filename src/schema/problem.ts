// What is wrong with a JSON value by a JSON Schema (draft-07): the one mistake that says most, by
// its path and in words. The schema is interpreted, not compiled: who looks at one stored run reads
// a handful of small documents, and compiling their schemas takes longer than all else together.
// The keywords are those that `schemas/` uses; a test compares every answer with ajv's.

import type { Json, JsonObject } from '../base/json.ts';
import { clip, sentenceList } from '../base/text.ts';
import { type Alternative, noneFits } from './alternatives.ts';
import {
  isOfType,
  notOfType,
  notOneOf,
  type Schema,
  type SchemaProblem,
  shown,
  typeOf,
} from './words.ts';

export type { SchemaProblem } from './words.ts';

/** Documents that others refer to, by their `$id`. */
export type SchemaDocuments = Readonly<Record<string, JsonObject>>;

export interface SchemaOptions {
  readonly documents?: SchemaDocuments;
  /** False: a field that the schema does not know is no mistake. */
  readonly strict?: boolean;
}

/** Null where the value is as the schema says. */
export function problemIn(
  value: unknown,
  schema: JsonObject,
  { documents = {}, strict = true }: SchemaOptions = {},
): SchemaProblem | null {
  return check(value as Json, schema, '', { root: schema, documents, strict });
}

/** What references are looked up in. */
interface Scope {
  readonly root: JsonObject;
  readonly documents: SchemaDocuments;
  readonly strict: boolean;
}

type Check = (value: Json, schema: JsonObject, path: string, scope: Scope) => SchemaProblem | null;

/** What a value itself must be comes first, what is inside of it later: in this order. */
const checks: readonly Check[] = [checkType, checkChoice, checkLimits, checkObject, checkInside];

function check(value: Json, schema: Schema, path: string, scope: Scope): SchemaProblem | null {
  if (schema === true) return null;
  if (schema === false) return { path, message: 'must not be there' };
  if (typeof schema['$ref'] === 'string') {
    const [target, inner] = resolved(schema['$ref'], scope);
    return check(value, target, path, inner);
  }
  for (const each of checks) {
    const problem = each(value, schema, path, scope);
    if (problem !== null) return problem;
  }
  return checkCombined(value, schema, path, scope);
}

/** `#/definitions/x`, `urn:of-another` or `urn:of-another#/definitions/x`. */
function resolved(reference: string, scope: Scope): readonly [Schema, Scope] {
  const [id = '', pointer = ''] = reference.split('#');
  const root = id === '' ? scope.root : scope.documents[id];
  let target: Json | undefined = root;
  for (const name of pointer.split('/').slice(1)) target = (target as JsonObject)?.[name];
  if (root === undefined || target === undefined) throw new Error(`no schema ${reference}`);
  return [target as Schema, { ...scope, root }];
}

/** What a schema that only refers to another stands for. */
function direct(schema: Schema, scope: Scope): JsonObject {
  if (typeof schema === 'boolean') return {};
  if (typeof schema['$ref'] !== 'string') return schema;
  const [target, inner] = resolved(schema['$ref'], scope);
  return direct(target, inner);
}

function checkType(value: Json, { type }: JsonObject, path: string): SchemaProblem | null {
  if (type === undefined) return null;
  const types = (Array.isArray(type) ? type : [type]) as readonly string[];
  return types.some((each) => isOfType(value, each)) ? null : notOfType(value, types, path);
}

function checkChoice(value: Json, schema: JsonObject, path: string): SchemaProblem | null {
  const choices = 'const' in schema ? [schema['const']] : (schema['enum'] as Json[] | undefined);
  // All choices of our schemas are plain values.
  if (choices === undefined || choices.includes(value)) return null;
  return notOneOf(value, choices as Json[], path);
}

function checkLimits(value: Json, schema: JsonObject, path: string): SchemaProblem | null {
  const must = (what: string): SchemaProblem => ({
    path,
    message: `must ${what}; it is ${shown(value)}`,
  });
  const limit = (name: string): number => (schema[name] as number | undefined) ?? Number.NaN;
  if (typeof value === 'number') {
    if (value < limit('minimum')) return must(`be ${limit('minimum')} or more`);
    if (value > limit('maximum')) return must(`be ${limit('maximum')} or less`);
    if (value <= limit('exclusiveMinimum')) return must(`be above ${limit('exclusiveMinimum')}`);
  }
  if (typeof value === 'string') {
    if ([...value].length < limit('minLength')) return must('not be empty');
    const pattern = schema['pattern'] as string | undefined;
    if (pattern !== undefined && !new RegExp(pattern, 'u').test(value)) {
      return must(`look like ${pattern}`);
    }
  }
  if (Array.isArray(value)) {
    if (value.length < limit('minItems')) return must(`have ${limit('minItems')} or more in it`);
    const texts = schema['uniqueItems'] === true ? value.map((each) => JSON.stringify(each)) : [];
    if (new Set(texts).size < texts.length) return must('have each only once');
  }
  return null;
}

function checkObject(
  value: Json,
  schema: JsonObject,
  path: string,
  scope: Scope,
): SchemaProblem | null {
  if (typeOf(value) !== 'object') return null;
  const names = Object.keys(value as JsonObject);
  const known = Object.keys((schema['properties'] ?? {}) as JsonObject);
  const missing = ((schema['required'] ?? []) as readonly string[]).find(
    (name) => !names.includes(name),
  );
  const extra =
    scope.strict && schema['additionalProperties'] === false
      ? names.find((name) => !known.includes(name))
      : undefined;
  if (extra !== undefined) {
    const message = `has a field that is not known here: ${clip(extra, 60)}`;
    const hint = known.length === 0 ? 'it has no fields' : `its fields are ${sentenceList(known)}`;
    return { path, message, hint, field: extra };
  }
  if (missing !== undefined) return { path, message: `lacks ${missing}` };
  if (names.length < Number(schema['minProperties'] ?? 0)) {
    return { path, message: 'must not be empty' };
  }
  const naming = schema['propertyNames'] as Schema | undefined;
  for (const name of naming === undefined ? [] : names) {
    const problem = check(name, naming as Schema, `${path}/${name}`, scope);
    if (problem !== null) return problem;
  }
  return null;
}

function checkInside(
  value: Json,
  schema: JsonObject,
  path: string,
  scope: Scope,
): SchemaProblem | null {
  if (Array.isArray(value)) {
    const items = schema['items'] as Schema | undefined;
    if (items === undefined) return null;
    return first(value.entries(), ([index, each]) => check(each, items, `${path}/${index}`, scope));
  }
  if (typeOf(value) !== 'object') return null;
  const properties = (schema['properties'] ?? {}) as Readonly<Record<string, Schema>>;
  const unknown = (schema['additionalProperties'] ?? true) as Schema;
  // Those that are not allowed have been complained about, where that is wanted.
  const others = unknown === false ? true : unknown;
  return first(Object.entries(value as JsonObject), ([name, each]) => {
    const inner = Object.hasOwn(properties, name) ? (properties[name] as Schema) : others;
    return check(each, inner, `${path}/${name.replaceAll('~', '~0').replaceAll('/', '~1')}`, scope);
  });
}

function checkCombined(
  value: Json,
  schema: JsonObject,
  path: string,
  scope: Scope,
): SchemaProblem | null {
  const { allOf, anyOf, oneOf, not } = schema;
  const fits = (part: Schema): boolean => check(value, part, path, scope) === null;
  const every = first((allOf ?? []) as readonly Schema[], (part) =>
    check(value, part, path, scope),
  );
  if (every !== null) return every;
  if (schema['if'] !== undefined) {
    const then = schema[fits(schema['if'] as Schema) ? 'then' : 'else'] as Schema | undefined;
    const problem = then === undefined ? null : check(value, then, path, scope);
    if (problem !== null) return problem;
  }
  if (not !== undefined && fits(not as Schema)) return forbidden(value, not as Schema, path);
  const alternatives = (anyOf ?? oneOf) as readonly Schema[] | undefined;
  if (alternatives === undefined) return null;
  const wrong = alternatives.flatMap((part): Alternative[] => {
    const problem = check(value, part, path, scope);
    return problem === null ? [] : [{ schema: direct(part, scope), problem }];
  });
  const fitting = alternatives.length - wrong.length;
  if (fitting === 0) return noneFits(value, wrong, path);
  return fitting === 1 || anyOf !== undefined ? null : { path, message: 'is ambiguous' };
}

function forbidden(value: Json, not: Schema, path: string): SchemaProblem {
  const names = typeof not === 'object' ? (not['required'] as readonly string[] | undefined) : [];
  if (names === undefined || names.length === 0) {
    return { path, message: `must not be ${shown(value)}` };
  }
  return { path, message: `must not have ${sentenceList(names)} here` };
}

function first<T>(
  items: Iterable<T>,
  problem: (item: T) => SchemaProblem | null,
): SchemaProblem | null {
  for (const item of items) {
    const found = problem(item);
    if (found !== null) return found;
  }
  return null;
}
