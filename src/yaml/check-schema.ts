// Validates a YAML file against a JSON Schema, and reports errors by file, line and column.

import type { JsonObject } from '../base/json.ts';
import { count } from '../base/text.ts';
import { problemIn, withDottedPath } from '../schema/problem.ts';
import { type LocatedFile, pathOf } from './located-file.ts';

/** `value` is the content of `file`. Throws an `InputError` if it does not match the schema. */
export function checkSchema(file: LocatedFile, value: unknown, schema: JsonObject): void {
  const problem = problemIn(value, schema);
  if (problem === null) return;
  const { field, otherPlaces } = problem;
  const path = pathOf(problem.path, value);
  const message = withDottedPath(problem);
  const more =
    otherPlaces === undefined ? undefined : `errors at ${count(otherPlaces, 'more place')}`;
  const hints = [problem.hint ?? problem.description, more].filter((hint) => hint !== undefined);
  const hint = hints.length === 0 ? 'correct the file' : hints.join('; ');
  throw field === undefined
    ? file.problem(path, message, hint)
    : file.keyProblem(path, field, message, hint);
}
