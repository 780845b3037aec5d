// Of several alternatives none of which fits (`oneOf`, `anyOf`), what is wrong with the one that
// was meant: that an event of a fault is neither an injection nor a healing helps nobody who
// misspelt one of its fields.

import type { Json, JsonObject } from '../base/json.ts';
import { isOfType, notOfType, notOneOf, type SchemaProblem, typeOf } from './words.ts';

/** An alternative, and why it does not fit. */
export interface Alternative {
  readonly schema: JsonObject;
  readonly problem: SchemaProblem;
}

export function noneFits(
  value: Json,
  alternatives: readonly Alternative[],
  path: string,
): SchemaProblem {
  const types = alternatives.flatMap(({ schema }) => schema['type'] ?? []) as string[];
  const meant = alternatives.filter(({ schema }) =>
    [schema['type'] ?? []].flat().some((type) => isOfType(value, type as string)),
  );
  if (meant.length === 0) {
    return types.length === 0 ? furthest(alternatives) : notOfType(value, types, path);
  }
  const marks = meant.map(({ schema }) => markOf(schema));
  const [mark] = marks;
  if (mark == null || typeOf(value) !== 'object') return furthest(meant);
  const found = (value as JsonObject)[mark.name];
  if (found === undefined) return { path, message: `lacks ${mark.name}` };
  const marked = meant.filter((_, index) => marks[index]?.value === found);
  if (marked.length > 0) return furthest(marked);
  const choices = marks.flatMap((each) => (each === null ? [] : [each.value]));
  return notOneOf(found, choices, `${path}/${mark.name}`);
}

/** The field that tells an alternative from the others: `kind`, `event`, `verdict`. */
function markOf(schema: JsonObject): { readonly name: string; readonly value: Json } | null {
  const properties = (schema['properties'] ?? {}) as Readonly<Record<string, JsonObject>>;
  for (const [name, { const: value }] of Object.entries(properties)) {
    if (value !== undefined) return { name, value };
  }
  return null;
}

/** What is wrong with the alternative in which the mistake lies deepest. */
function furthest(alternatives: readonly Alternative[]): SchemaProblem {
  const depth = ({ problem }: Alternative): number => problem.path.split('/').length;
  const best = alternatives.reduce((a, b) => (depth(b) > depth(a) ? b : a));
  return best.problem;
}
