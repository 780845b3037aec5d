// JSON files that people hand to Ordeal: read, checked against a schema, and complained about by
// file, line and path, with what would do.

import { InputError, messageOf } from '../base/errors.ts';
import { LIMITS } from '../base/input/limits.ts';
import { readJsonText } from '../base/input/read-json.ts';
import type { JsonObject } from '../base/json.ts';
import { lineOfJsonError } from '../base/json-error.ts';
import { clip } from '../base/text.ts';
import { problemIn, withPointer } from '../schema/problem.ts';

/** Something of the right shape, for whoever got it wrong; `path` is where the mistake is. */
export type ExampleFor = (path: string, value: unknown) => unknown;

/** An example is there to be read: longer ones are cut. */
const EXAMPLE_MAX = 300;
/** Finding the line of an error parses the text some twenty times. */
const LOCATED_LENGTH_MAX = 4 * 2 ** 20;

/**
 * Throws an `InputError` where the file cannot be read, is no JSON, or is not what the schema says.
 */
export function readJsonFile(path: string, schema: JsonObject, exampleFor: ExampleFor): unknown {
  return checkJson(path, parse(path, readJsonText(path, LIMITS.plan)), schema, exampleFor);
}

/** The same check for a value that was passed inline. `path` names its source in errors. */
export function checkJson(
  path: string,
  value: unknown,
  schema: JsonObject,
  exampleFor: ExampleFor,
): unknown {
  const problem = problemIn(value, schema);
  if (problem === null) return value;
  const example = clip(JSON.stringify(exampleFor(problem.path, value)), EXAMPLE_MAX);
  throw new InputError({
    message: `${path}: ${withPointer(problem)}`,
    hint: `${problem.hint === undefined ? '' : `${problem.hint}; `}example: ${example}`,
  });
}

function parse(path: string, text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (cause) {
    const place = text.length > LOCATED_LENGTH_MAX ? path : `${path}:${lineOfJsonError(text)}`;
    const message = `${place}: invalid JSON: ${messageOf(cause)}`;
    throw new InputError({ message, cause });
  }
}
