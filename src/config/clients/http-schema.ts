// The schema of clients by mapping: what `httpClient` is checked with, and a part of that of
// `ordeal.yaml`.

import type { JsonObject } from '../../base/json.ts';
import { METHODS } from './http-mapping.ts';

const status: JsonObject = { type: 'integer', minimum: 100, maximum: 599 };
const oneOrMore = (item: JsonObject, description: string): JsonObject => ({
  description,
  oneOf: [item, { type: 'array', items: item, minItems: 1 }],
});
const headers: JsonObject = {
  type: 'object',
  description: 'by name; names in braces are put in',
  additionalProperties: { type: 'string' },
};

const request: JsonObject = {
  type: 'object',
  description: 'one operation: a method with its path, and how its answer is read',
  additionalProperties: false,
  properties: {
    ...Object.fromEntries(
      METHODS.map((method) => [
        method,
        { type: 'string', pattern: '^/', description: `the path of a ${method.toUpperCase()}` },
      ]),
    ),
    headers,
    body: { description: 'a text is sent as it is, all else as JSON' },
    value: {
      description: 'where the result is in the answer, as $.value or $.items[*].id; absent: all',
    },
    parse: { type: 'boolean', description: 'what is found is a text with JSON in it' },
    absent: oneOrMore(
      { oneOf: [status, { type: 'string', const: 'missing' }] },
      'when there is nothing: statuses, or missing, where value leads nowhere',
    ),
    fail: oneOrMore(
      { oneOf: [status, { type: 'object', minProperties: 1 }] },
      'when it was refused: statuses, or what the answer then holds, as { $.succeeded: false }',
    ),
  },
};

/** What `httpClient` takes. What it cannot say, the client's `check` does. */
export const httpClientSchema = {
  type: 'object',
  description: 'a client by mapping: which HTTP request each operation is, by workload',
  properties: {
    port: { type: 'string', minLength: 1, description: 'name of a port; absent: the first one' },
    headers,
    definite: oneOrMore(status, 'statuses with which a request certainly did nothing'),
  },
  additionalProperties: {
    type: 'object',
    description: 'a workload: the request of each of its operations',
    minProperties: 1,
    additionalProperties: request,
  },
} as const satisfies JsonObject;
