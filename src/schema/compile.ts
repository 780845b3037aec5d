// Sets up ajv, the only JSON Schema validator (draft-07). Loading it and compiling a schema take
// hundreds of milliseconds, so it is loaded on first use; see precompiled.ts for the fast path.

import { createRequire } from 'node:module';
import type { Ajv, KeywordCxt, Options } from 'ajv';
import type { JsonObject } from '../base/json.ts';
import { runsFromSources } from '../base/worker-thread.ts';

/** Schemas that others refer to, by their `$id`. */
export type SchemaDocuments = Readonly<Record<string, JsonObject>>;

export interface SchemaOptions {
  readonly documents?: SchemaDocuments;
  /** If false, fields that the schema does not list are accepted. Default: true. */
  readonly strict?: boolean;
}

/** An ajv instance and the schemas that were added to it, by URI. */
export interface SchemaSet {
  readonly ajv: Ajv;
  readonly documents: SchemaDocuments;
  /** The URI of the main schema. */
  readonly uri: string;
}

/** The build bundles ajv into a file of its own, next to this module's chunk. */
const AJV = runsFromSources ? 'ajv' : './ajv.cjs';

/** Besides the standard keywords, schemas can use `callable: true` to require a function. */
export function schemaSet(
  schema: JsonObject,
  { documents = {}, strict = true }: SchemaOptions,
  options: Options,
): SchemaSet {
  const { Ajv, _ } = createRequire(import.meta.url)(AJV) as typeof import('ajv');
  const ajv = new Ajv({
    strict: false,
    strictNumbers: true,
    // The tests check our schemas against the meta-schema.
    meta: false,
    validateSchema: false,
    messages: false,
    inlineRefs: false,
    ...options,
  });
  ajv.addKeyword({
    keyword: 'callable',
    code: (context: KeywordCxt) => context.fail(_`typeof ${context.data} !== "function"`),
  });
  const uri = typeof schema['$id'] === 'string' ? schema['$id'] : 'urn:ordeal:anonymous';
  const all = { ...documents, [uri]: schema };
  const added = strict ? all : allowingUnknownFields(all);
  for (const [id, document] of Object.entries(added)) ajv.addSchema(document, id);
  return { ajv, documents: added, uri };
}

function allowingUnknownFields(documents: SchemaDocuments): SchemaDocuments {
  const text = JSON.stringify(documents, (key, value) =>
    key === 'additionalProperties' && value === false ? undefined : value,
  );
  return JSON.parse(text) as SchemaDocuments;
}
