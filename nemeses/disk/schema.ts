// Troubles of disks as JSON Schema: in a plan, and in what a fault came down to.

import type { JsonObject } from '../../src/base/json.ts';
import { nameSchema, percentSchema } from '../parts/schemas.ts';
import type { DiskTrouble } from './trouble.ts';

const OPTIONAL: readonly string[] = ['lastCopy', 'dropsPages', 'mayExit'];

/** The fields of each type, besides `type` and `files`. A wipe takes no `files`. */
const FIELDS: Readonly<Record<DiskTrouble['type'], readonly string[]>> = {
  slow: ['syncDelayMs', 'mayExit'],
  failing: ['percent', 'dropsPages', 'lastCopy'],
  full: [],
  lying: ['percent', 'lastCopy'],
  'bit-flip': ['lastCopy'],
  truncate: ['lastCopy'],
  'read-error': ['percent'],
  'write-error': ['percent'],
  restore: ['lastCopy'],
  wipe: ['lastCopy'],
};

/** The trouble of a resolved fault. */
export const resolvedTroubleSchema: JsonObject = {
  type: 'object',
  required: ['type'],
  properties: {
    type: { enum: Object.keys(FIELDS) },
    syncDelayMs: { type: 'integer', minimum: 1 },
    mayExit: { type: 'boolean' },
    percent: percentSchema,
    lastCopy: { type: 'boolean' },
    dropsPages: { type: 'boolean' },
    files: { type: 'array', items: nameSchema, minItems: 1 },
  },
  additionalProperties: false,
};

/** The params of a plan. */
export const troubleSchema: JsonObject = {
  ...resolvedTroubleSchema,
  allOf: Object.entries(FIELDS).map(([type, fields]) => ({
    if: { properties: { type: { const: type } } },
    // biome-ignore lint/suspicious/noThenProperty: `then` is a keyword of JSON Schema.
    then: {
      required: fields.filter((field) => !OPTIONAL.includes(field)),
      propertyNames: { enum: ['type', ...fields, ...(type === 'wipe' ? [] : ['files'])] },
    },
  })),
};
