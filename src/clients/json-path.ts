// JSONPath (RFC 9535), with one difference: a name or index that some element lacks makes the whole
// path match nothing. Otherwise a misspelt field would look like an empty list.

import { JSONPathError, JSONPathNode, type JSONValue, jsonpath } from 'json-p3';
import { assert } from '../base/errors.ts';
import { isObject, type Json } from '../base/json.ts';

export type PathStep = string | number;

export interface JsonPath {
  readonly segments: readonly jsonpath.JSONPathSegment[];
  /** The name or index of each segment; null for a wildcard or filter. */
  readonly keys: readonly (PathStep | null)[];
  /** The names and indices before the first wildcard or filter: the way to the list. */
  readonly prefix: readonly PathStep[];
  /** Whether it names one value. Any other path gives a list. */
  readonly isSingular: boolean;
  /** The number of its wildcards and filters. */
  readonly lists: number;
}

/** Paths may contain the values of placeholders, so their number has no limit. */
const PARSED_MAX = 1_000;
const parsed = new Map<string, JsonPath | null>();

/** Null if the text is not a valid path. */
export function parsePath(text: string): JsonPath | null {
  if (!text.startsWith('$')) return null;
  if (parsed.size === PARSED_MAX) parsed.clear();
  if (!parsed.has(text)) parsed.set(text, compile(text));
  return parsed.get(text) ?? null;
}

function compile(text: string): JsonPath | null {
  try {
    const { segments } = jsonpath.compile(text);
    const keys = segments.map(keyOf);
    const isSingular = !keys.includes(null);
    const prefix = (isSingular ? keys : keys.slice(0, keys.indexOf(null))) as PathStep[];
    return { segments, keys, prefix, isSingular, lists: keys.filter((key) => key === null).length };
  } catch (error) {
    if (error instanceof JSONPathError) return null;
    throw error;
  }
}

/** For a path that has been validated. */
export function pathFrom(text: string): JsonPath {
  const path = parsePath(text);
  assert(path !== null, `${text} is a JSON path`);
  return path;
}

function keyOf(segment: jsonpath.JSONPathSegment): PathStep | null {
  const [selector, other] = segment.selectors;
  if (other !== undefined || isDescendant(segment)) return null;
  if (selector instanceof jsonpath.selectors.NameSelector) return selector.name;
  return selector instanceof jsonpath.selectors.IndexSelector ? selector.index : null;
}

function isDescendant(segment: jsonpath.JSONPathSegment): boolean {
  return segment.toString().startsWith('..');
}

/** Undefined if the path matches nothing. Each wildcard or filter adds one level of lists. */
export function valueAt(root: Json | undefined, { segments, keys }: JsonPath): Json | undefined {
  const follow = (value: Json | undefined, depth: number): Json | undefined => {
    const [segment, key] = [segments[depth], keys[depth]];
    if (segment === undefined) return value;
    if (key != null) return follow(valueAtKeys(value, [key]), depth + 1);
    // An object in place of a list is usually an error message.
    if (!Array.isArray(value) && !(isObject(value) && isDescendant(segment))) return undefined;
    // `resolve` overflows the stack on long lists.
    const nodes = segment.lazyResolve([
      new JSONPathNode(value as JSONValue, [], root as JSONValue),
    ]);
    const found = Array.from(nodes, (node) => follow(node.value as Json, depth + 1));
    return found.every((each) => each !== undefined) ? found : undefined;
  };
  return follow(root, 0);
}

export function valueAtKeys(root: Json | undefined, keys: readonly PathStep[]): Json | undefined {
  return keys.reduce((value: Json | undefined, key): Json | undefined => {
    if (Array.isArray(value) && typeof key === 'number') return value.at(key);
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, key)) return undefined;
    return (value as Readonly<Record<string, Json>>)[key];
  }, root);
}
