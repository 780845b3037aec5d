// HTTP faults as JSON Schema.

import type { JsonObject } from '../../src/base/json.ts';
import { plannedLinksSchema } from '../connection/schema.ts';
import { percentSchema } from '../parts/schemas.ts';

export const errorsSchema: JsonObject = {
  type: 'array',
  minItems: 1,
  uniqueItems: true,
  items: {
    type: 'object',
    required: ['status', 'when'],
    properties: { status: { enum: [429, 500, 503, 504] }, when: { enum: ['before', 'after'] } },
    additionalProperties: false,
  },
};

export const httpSchema: JsonObject = {
  params: {
    type: 'object',
    required: ['links', 'errors', 'percent'],
    properties: {
      links: plannedLinksSchema(['clients', 'services']),
      errors: errorsSchema,
      percent: percentSchema,
    },
    additionalProperties: false,
  },
};
