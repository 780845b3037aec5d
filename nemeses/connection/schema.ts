// Connection faults as JSON Schema: in a plan, and once resolved.

import type { JsonObject } from '../../src/base/json.ts';
import type { ExchangeEffect } from '../../src/runtime/abilities/exchanges.ts';
import {
  nameSchema,
  percentSchema,
  plannedVariantsSchema,
  variantsSchema,
} from '../parts/schemas.ts';

const FIELDS: Readonly<Record<ExchangeEffect['type'], JsonObject>> = {
  'lost-reply': {},
  'late-reply': { delayMs: { type: 'integer', minimum: 1, maximum: 60_000 } },
  reset: {},
  'half-open': { gone: { enum: ['caller', 'callee'] } },
  'clean-close': {},
  'partial-reply': {},
  'idle-drop': {},
  'read-only': {},
  outage: {},
};

const namedLink: JsonObject = {
  type: 'object',
  required: ['from', 'to'],
  properties: { from: nameSchema, to: nameSchema },
  additionalProperties: false,
};

/** A list of `items`, or else `single`. */
function listOr(items: JsonObject, single: JsonObject = items): JsonObject {
  return {
    if: { type: 'array' },
    // biome-ignore lint/suspicious/noThenProperty: `then` is a keyword of JSON Schema.
    then: { type: 'array', minItems: 1, uniqueItems: true, items },
    else: single,
  };
}

export function plannedLinksSchema(groups: readonly string[]): JsonObject {
  return listOr(namedLink, { enum: [...groups] });
}

export const connectionSchema: JsonObject = {
  params: {
    type: 'object',
    required: ['links', 'effect', 'percent'],
    properties: {
      links: plannedLinksSchema(['clients', 'services', 'datastores']),
      effect: listOr(plannedVariantsSchema(FIELDS)),
      percent: percentSchema,
    },
    additionalProperties: false,
  },
};

export const resolvedEffectSchema: JsonObject = listOr(variantsSchema(FIELDS));
