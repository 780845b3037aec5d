// The JSON Schemas of a point and of a fault at it.

import type { JsonObject } from '../../src/base/json.ts';
import { effectsByKind } from '../../src/faults/vocabulary/point.ts';
import { nameSchema } from './schemas.ts';

function objectOf(required: JsonObject, optional: JsonObject): JsonObject {
  return {
    type: 'object',
    required: Object.keys(required),
    properties: { ...required, ...optional },
    additionalProperties: false,
  };
}

const call = objectOf(
  { from: nameSchema, to: nameSchema, name: nameSchema },
  { shape: nameSchema },
);

export const pointSchema: JsonObject = objectOf(
  {
    kind: { enum: ['calls', 'files'] },
    id: nameSchema,
    phase: { enum: ['action', 'background', 'session', 'start', 'restart', 'serving'] },
  },
  {
    call,
    path: { type: 'array', items: call },
    action: nameSchema,
    values: { type: 'object' },
    iteration: { type: 'integer', minimum: 3 },
    node: nameSchema,
    operation: nameSchema,
    file: nameSchema,
    previous: nameSchema,
    maintenance: nameSchema,
    target: nameSchema,
    syncs: { type: 'integer', minimum: 1 },
    isLoaded: { const: true },
    isEmpty: { const: true },
  },
);

export const effectSchema: JsonObject = { enum: [...new Set(Object.values(effectsByKind).flat())] };

const hashes = { type: 'array', items: nameSchema };

export const paramsSchema: JsonObject = objectOf(
  { point: pointSchema, effect: effectSchema },
  {
    follows: { const: true },
    quiet: { const: true },
    jobs: objectOf({ background: hashes, heads: hashes }, {}),
    plaintext: { type: 'array', items: objectOf({ from: nameSchema, to: nameSchema }, {}) },
    startWithinMs: { type: 'integer', minimum: 1 },
  },
);
