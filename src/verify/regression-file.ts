// Reads and validates the file of a regression test.

import { basename } from 'node:path';
import { InputError, OrdealError, PackageError } from '../base/errors.ts';
import { LIMITS } from '../base/input/limits.ts';
import { readJson } from '../base/input/read-json.ts';
import type { JsonObject } from '../base/json.ts';
import { referencedSchemas, storedSchema } from '../run/stored/stored-json.ts';
import { problemIn, withPointer } from '../schema/problem.ts';
import type { Regression } from './types.ts';

/** Increase it when the meaning of a field changes. */
export const REGRESSION_FORMAT = 1;

const REMEDY = 'correct the file, or remove it and save the test again with ordeal verify';

let schema: JsonObject | undefined;

function createSchema(): JsonObject {
  const object = (required: JsonObject, optional: JsonObject = {}): JsonObject => ({
    type: 'object',
    required: Object.keys(required),
    properties: { ...required, ...optional },
    additionalProperties: false,
  });
  const text = { type: 'string', minLength: 1 };
  const whole = { type: 'integer', minimum: 0 };
  const { properties, definitions = {} } = storedSchema('test');
  const source = { enum: ['shrink', 'replay', 'sweep', 'verify'] };
  const fields = {
    format: { const: REGRESSION_FORMAT },
    finding: object({ signature: text }, { id: text }),
    trials: { type: 'integer', minimum: 1, maximum: 10_000 },
    premises: { type: 'array', items: text },
    measurements: { type: 'array', items: object({ source, hits: whole, of: whole }) },
    spec: (properties as JsonObject)['spec'] as JsonObject,
  };
  const names = { type: 'array', items: text };
  const group = object({ name: text, nodes: names }, { voters: names, witnesses: names });
  return {
    ...object(fields, { config: text, groups: { type: 'array', items: group } }),
    definitions,
  };
}

/** Throws an `InputError` that names the file and the place in it. */
export function readRegression(path: string): Regression {
  const content = readJson(path, LIMITS.plan);
  const { format, ...fields } = (content ?? {}) as Regression & { readonly format?: unknown };
  if (typeof format === 'number' && format > REGRESSION_FORMAT) {
    const message = `${path} has format ${format}, newer than ${REGRESSION_FORMAT}`;
    throw new InputError({ message, hint: 'upgrade Ordeal' });
  }
  schema ??= createSchema();
  const problem = problemIn(content, schema, { documents: referencedSchemas() });
  const text = problem === null ? contradictionIn(fields) : withPointer(problem);
  if (text !== null) throw new InputError({ message: `${path}: ${text}`, hint: REMEDY });
  return { ...fields, name: basename(path).replace(/\.json$/i, '') };
}

function contradictionIn({ spec, measurements }: Regression): string | null {
  if (spec.plan === null) return '/spec/plan: expected a list of faults, got null';
  if (spec.runtime === 'attach')
    return '/spec/runtime: expected docker, process, kubernetes or sim, got attach';
  if (spec.program !== undefined)
    return '/spec/program: not allowed, because the config or the command selects the program';
  const index = measurements.findIndex(({ hits, of }) => hits > of);
  return index < 0 ? null : `/measurements/${index}: expected hits to be at most of`;
}

/** Names the file in an error of `adapt`. */
export function inRegression<T>(path: string, adapt: () => T): T {
  try {
    return adapt();
  } catch (cause) {
    if (!(cause instanceof OrdealError)) throw cause;
    const message = `the regression test ${path} cannot run: ${cause.message}`;
    throw new InputError({
      message,
      hint: cause instanceof PackageError ? cause.hint : REMEDY,
      cause,
    });
  }
}
