// What a plan in a file must look like, as JSON Schema (draft-07): `ordeal run --plan FILE` and
// replays read plans that people and other versions wrote. What a schema cannot say (order, known
// nodes) is in rules.ts.

import { faultKinds } from '../../../nemeses/index.ts';
import type { JsonObject } from '../../base/json.ts';
import { conditions } from '../../runtime/faults.ts';

const common: JsonObject = {
  id: { type: 'string', minLength: 1 },
  kind: { enum: faultKinds.map(({ name }) => name) },
  at: { type: 'integer', minimum: 0 },
  until: { type: 'integer', minimum: 1 },
  moment: { type: 'string', minLength: 1 },
  mayMiss: { const: true },
  optional: { const: true },
  endsWhen: {
    type: 'object',
    description: 'Heals the fault `marginMs` after the condition holds; at `until` at the latest.',
    required: ['condition'],
    properties: {
      condition: { enum: [...conditions] },
      marginMs: { type: 'integer', minimum: 0 },
      nodes: { type: 'array', items: { type: 'string' }, minItems: 1 },
    },
    additionalProperties: false,
  },
};

/** Allows the common fields inside a kind's part; they are judged once, outside it. */
const known: JsonObject = Object.fromEntries(Object.keys(common).map((name) => [name, true]));

/**
 * The schema of a `FaultPlan`. An if–then per kind, not `oneOf`: its errors name the field that is
 * wrong.
 */
export const planSchema: JsonObject = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: 'Ordeal fault plan',
  description: 'Faults in order of `at`; times are milliseconds after the start of the main phase.',
  type: 'array',
  items: {
    type: 'object',
    required: ['id', 'kind', 'at', 'until'],
    properties: common,
    allOf: faultKinds.map(({ name, schema, optionalFields = [] }) => ({
      if: { required: ['kind'], properties: { kind: { const: name } } },
      // biome-ignore lint/suspicious/noThenProperty: `then` is a keyword of JSON Schema.
      then: {
        required: Object.keys(schema).filter((field) => !optionalFields.includes(field)),
        properties: { ...schema, ...known },
        additionalProperties: false,
      },
    })),
  },
};
