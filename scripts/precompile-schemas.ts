// The schemas that the build compiles with ajv, because everyday commands validate against them.
// Any other schema is compiled when it is first used. See src/schema/precompiled.ts.

import standalone from 'ajv/dist/standalone/index.js';
import type { JsonObject } from '../src/base/json.ts';
import { campaignSchema } from '../src/campaign/file-schema.ts';
import { processClientSchema } from '../src/clients/process/process-client.ts';
import {
  describedNodeSchema,
  nodeSchemas,
  resultSchemas,
  systemSchema,
  workloadSchema,
} from '../src/config/definition-schema.ts';
import { httpClientSchema } from '../src/config/mapping/http-schema.ts';
import { configSchema } from '../src/config/yaml/config-schema.ts';
import { referencedSchemas, storedSchema } from '../src/run/stored/stored-json.ts';
import { schemaSet } from '../src/schema/compile.ts';
import { precompiledName } from '../src/schema/precompiled.ts';

const lenient = (['test', 'plan', 'results', 'faults', 'origin', 'coverage'] as const).map(
  storedSchema,
);
const strict: readonly JsonObject[] = [
  storedSchema('test'),
  campaignSchema,
  configSchema,
  httpClientSchema,
  processClientSchema,
  systemSchema,
  workloadSchema,
  describedNodeSchema,
  ...Object.values(nodeSchemas),
  ...Object.values(resultSchemas),
];

/** CommonJS source by file name. */
export function precompiledSchemas(): Readonly<Record<string, string>> {
  return Object.fromEntries([
    ...lenient.map((schema) => precompile(schema, false)),
    ...strict.map((schema) => precompile(schema, true)),
  ]);
}

function precompile(schema: JsonObject, strict: boolean): readonly [string, string] {
  const options = { documents: referencedSchemas(), strict };
  const { ajv, uri } = schemaSet(schema, options, { code: { source: true, optimize: false } });
  return [precompiledName(schema, strict), standalone.default(ajv, ajv.getSchema(uri))];
}
