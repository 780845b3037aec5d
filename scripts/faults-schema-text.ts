// The schema of `faults.jsonl` as it is published: what all kinds of faults have in common is
// written in that file, their names and what each comes down to are from their records.

import { faultKinds } from '../nemeses/index.ts';
import type { JsonObject } from '../src/base/json.ts';

const note: JsonObject = {
  type: 'string',
  description: 'How and why the injected fault differed from the plan.',
};

/** The published text, made anew. */
export function faultsSchemaText(published: string): string {
  const schema = JSON.parse(published) as JsonObject & { readonly definitions: JsonObject };
  const kind: JsonObject = { enum: faultKinds.map(({ name }) => name) };
  const resolved: JsonObject = {
    description: 'The concrete fault, after its targets were resolved.',
    oneOf: faultKinds.map(({ name, resolvedSchema, optionalResolvedSchema }) => ({
      type: 'object',
      required: ['kind', ...Object.keys(resolvedSchema)],
      properties: { kind: { const: name }, ...resolvedSchema, ...optionalResolvedSchema, note },
      additionalProperties: false,
    })),
  };
  const definitions = { ...schema.definitions, kind, resolved };
  return `${JSON.stringify({ ...schema, definitions }, null, 2)}\n`;
}
