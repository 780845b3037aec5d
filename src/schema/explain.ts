// Picks the most useful of ajv's errors. For a failed `oneOf` or `anyOf`, ajv reports the errors of
// every alternative; only those of the alternative that the author intended are of any use.

import type { ErrorObject, ValidateFunction } from 'ajv';
import { assert } from '../base/errors.ts';
import type { Json, JsonObject } from '../base/json.ts';
import { type SchemaDocuments, type SchemaOptions, schemaSet } from './compile.ts';
import {
  describeError,
  missingField,
  notOneOf,
  type SchemaProblem,
  typeOf,
  wrongType,
} from './messages.ts';

/** Returns null if the value is valid. */
export type Explain = (value: unknown) => SchemaProblem | null;

/** Compiles a part of one of the documents, following it if it is a `$ref`. */
type Compile = (part: JsonObject) => ValidateFunction;

/** An error that does not belong to an alternative of another error. */
interface Failure {
  readonly error: ErrorObject;
  readonly alternatives: readonly Alternative[];
}

interface Alternative {
  readonly schema: JsonObject;
  readonly errors: readonly ErrorObject[];
}

/** These only repeat that a subschema failed, whose own error is in the list too. */
const WRAPPERS = ['if', 'propertyNames'];

/** The order among errors at the same depth. A misspelt key also causes a missing one. */
const FIRST = ['type', 'callable', 'const', 'enum', 'additionalProperties', 'required'];

/** Collecting all errors takes quadratic time, so a value with more members gets only its first. */
const ALL_ERRORS_MEMBERS_MAX = 10_000;

export function createExplainer(schema: JsonObject, options: SchemaOptions): Explain {
  const explainers = new Map<boolean, Explain>();
  return (value) => {
    const allErrors = isSmall(value);
    const explain = explainers.get(allErrors) ?? compileExplainer(schema, options, allErrors);
    explainers.set(allErrors, explain);
    return explain(value);
  };
}

function isSmall(value: unknown): boolean {
  // A set, because the values of a TypeScript config may be circular.
  const found = new Set([value]);
  let count = 0;
  for (const each of found) {
    if (typeof each !== 'object' || each === null) continue;
    // Descriptors, so that no getter of the user's runs.
    const members: unknown[] = Array.isArray(each)
      ? each
      : Object.keys(each).map((key) => Object.getOwnPropertyDescriptor(each, key)?.value);
    count += members.length;
    if (count > ALL_ERRORS_MEMBERS_MAX) return false;
    for (const member of members) found.add(member);
  }
  return true;
}

function compileExplainer(schema: JsonObject, options: SchemaOptions, allErrors: boolean): Explain {
  const settings = { allErrors, verbose: true, code: { optimize: false } };
  const { ajv, documents, uri } = schemaSet(schema, options, settings);
  const uris = urisOfParts(documents);
  const compile: Compile = (part) => {
    const validate = ajv.getSchema(uris.get(part) ?? '');
    assert(validate !== undefined, 'every alternative is part of a schema that was added');
    return validate as ValidateFunction;
  };
  const validate = compile(documents[uri] as JsonObject);
  return (value) => (validate(value) ? null : mostUseful(validate.errors ?? [], '', compile));
}

function urisOfParts(documents: SchemaDocuments): ReadonlyMap<Json, string> {
  const uris = new Map<Json, string>();
  const visit = (part: Json, uri: string): void => {
    if (typeof part !== 'object' || part === null || uris.has(part)) return;
    uris.set(part, uri);
    for (const [key, inner] of Object.entries(part)) {
      visit(inner, `${uri}/${encodeURIComponent(pointerKey(key))}`);
    }
  };
  for (const [id, document] of Object.entries(documents)) visit(document, `${id}#`);
  return uris;
}

/** The outermost error. `base` is the path of the value that was validated. */
function mostUseful(errors: readonly ErrorObject[], base: string, compile: Compile): SchemaProblem {
  const failures = failuresIn(errors, compile);
  const { error, alternatives } = failures.reduce((a, b) => (rank(b) < rank(a) ? b : a));
  const path = `${base}${error.instancePath}`;
  const isUnmatched = alternatives.length > 0 && error.params['passingSchemas'] == null;
  const problem = isUnmatched
    ? intendedProblem(error.data, alternatives, path, compile)
    : describeError(error, path);
  const description = problem.description ?? error.parentSchema?.['description'];
  const places = new Set(failures.map((failure) => failure.error.instancePath));
  const otherPlaces = places.size - 1 + (problem.otherPlaces ?? 0);
  return {
    ...problem,
    ...(typeof description === 'string' ? { description } : {}),
    ...(otherPlaces > 0 ? { otherPlaces } : {}),
  };
}

function rank({ error: { instancePath, keyword } }: Failure): number {
  const position = FIRST.includes(keyword) ? FIRST.indexOf(keyword) : FIRST.length;
  return depthOf(instancePath) * (FIRST.length + 1) + position;
}

/** Ajv lists the errors of the alternatives immediately before that of their `oneOf` or `anyOf`. */
function failuresIn(errors: readonly ErrorObject[], compile: Compile): readonly Failure[] {
  const failures: Failure[] = [];
  for (let index = errors.length - 1; index >= 0; index--) {
    const error = errors[index] as ErrorObject;
    if (WRAPPERS.includes(error.keyword)) continue;
    const alternatives = alternativesOf(error, compile);
    for (const alternative of alternatives) index -= alternative.errors.length;
    failures.push({ error, alternatives });
  }
  return failures.reverse();
}

/** The alternatives that ajv tried: it stops at the second match of a `oneOf`. */
function alternativesOf(error: ErrorObject, compile: Compile): readonly Alternative[] {
  if (error.keyword !== 'oneOf' && error.keyword !== 'anyOf') return [];
  const parts = (error.schema as readonly JsonObject[]).slice(
    0,
    error.params['passingSchemas']?.[1],
  );
  return parts.map((part) => {
    const validate = compile(part);
    const errors = validate(error.data) ? [] : (validate.errors ?? []);
    return { schema: validate.schema as JsonObject, errors };
  });
}

/** Narrows the alternatives by the value's type, then by a tag field, then by depth of the error. */
function intendedProblem(
  value: unknown,
  alternatives: readonly Alternative[],
  path: string,
  compile: Compile,
): SchemaProblem {
  const ofType = alternatives.filter(({ schema }) => admitsTypeOf(schema, value));
  if (ofType.length === 0) {
    const types = alternatives.flatMap(({ schema }) => typesOf(schema));
    return wrongType(value, types, path);
  }
  const tags = ofType.map(({ schema }) => tagOf(schema));
  const [tag] = tags;
  if (tag == null || typeOf(value) !== 'object') return deepest(ofType, path, compile);
  const found = (value as JsonObject)[tag.name];
  if (found === undefined) return missingField([tag.name], path);
  const tagged = ofType.filter((_, index) => tags[index]?.value === found);
  if (tagged.length > 0) return deepest(tagged, path, compile);
  const choices = tags.flatMap((each) => (each === null ? [] : [each.value]));
  return notOneOf(found, choices, `${path}/${pointerKey(tag.name)}`);
}

function admitsTypeOf(schema: JsonObject, value: unknown): boolean {
  const types = typesOf(schema);
  if (types.length === 0 || types.includes(typeOf(value))) return true;
  return types.includes('integer') && typeof value === 'number';
}

/** Empty if the schema does not restrict the type. */
function typesOf(schema: JsonObject): readonly string[] {
  if (schema['callable'] === true) return ['function'];
  if (schema['type'] !== undefined) return [schema['type']].flat() as string[];
  if (schema['enum'] !== undefined) return (schema['enum'] as readonly Json[]).map(typeOf);
  return ((schema['oneOf'] ?? schema['anyOf'] ?? []) as readonly JsonObject[]).flatMap(typesOf);
}

/** The field that distinguishes an alternative from the others: `kind`, `event`, `verdict`. */
function tagOf(schema: JsonObject): { readonly name: string; readonly value: Json } | null {
  const properties = (schema['properties'] ?? {}) as Readonly<Record<string, JsonObject>>;
  for (const [name, { const: value }] of Object.entries(properties)) {
    if (value !== undefined) return { name, value };
  }
  return null;
}

/** Prefers alternatives whose required fields are present, and among those the deepest error. */
function deepest(
  alternatives: readonly Alternative[],
  path: string,
  compile: Compile,
): SchemaProblem {
  const missing = alternatives.map(({ errors }) =>
    errors.find(({ keyword, instancePath }) => keyword === 'required' && instancePath === ''),
  );
  const complete = alternatives.filter((_, index) => missing[index] === undefined);
  const isOnlyMissing = alternatives.every(({ errors }) => errors.length === 1);
  if (complete.length === 0 && isOnlyMissing) {
    const names = missing.map((error) => String(error?.params['missingProperty']));
    return missingField(names, path);
  }
  return (complete.length === 0 ? alternatives : complete)
    .map(({ errors }) => mostUseful(errors, path, compile))
    .reduce((a, b) => (depthOf(b.path) > depthOf(a.path) ? b : a));
}

function depthOf(pointer: string): number {
  return pointer.split('/').length;
}

function pointerKey(key: string): string {
  return key.replaceAll('~', '~0').replaceAll('/', '~1');
}
