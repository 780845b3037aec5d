// The `load` of a definition: the system's defaults for the flags of the same names.

import { parseDuration } from '../base/duration.ts';
import { InputError } from '../base/errors.ts';
import type { JsonObject } from '../base/json.ts';
import type { DefaultLoad } from '../system/system.ts';
import type { OwnSystem } from './own.ts';

export const loadSchema: JsonObject = {
  type: 'object',
  description: 'defaults for the load of a run; flags override them',
  additionalProperties: false,
  properties: {
    rate: { type: 'number', exclusiveMinimum: 0, description: 'total operations per second' },
    concurrency: { type: 'integer', minimum: 1, maximum: 1_000, description: 'concurrent clients' },
    opTimeout: {
      type: 'string',
      description: 'a duration such as 10s: the timeout of an operation',
    },
    timeLimit: {
      type: 'string',
      description: 'a duration such as 2m: the main phase of a run; a sweep keeps its own limit',
    },
  },
};

/** Throws an `InputError` with the position. */
export function defaultLoadOf(own: OwnSystem): DefaultLoad {
  const { rate, concurrency } = own.definition.load ?? {};
  return {
    rate,
    concurrency,
    operationTimeoutMs: durationOf(own, 'opTimeout'),
    timeLimitMs: durationOf(own, 'timeLimit'),
  };
}

function durationOf(
  { definition, placeOfField }: OwnSystem,
  field: 'opTimeout' | 'timeLimit',
): number | undefined {
  const text = definition.load?.[field];
  if (text === undefined) return undefined;
  const durationMs = parseDuration(text) ?? 0;
  if (durationMs > 0) return durationMs;
  throw new InputError({
    message: `${placeOfField(definition.name, 'load', field)}: load.${field}: expected a positive duration, got ${JSON.stringify(text)}`,
    hint: 'write it with a unit, such as 10s or 2m',
  });
}
