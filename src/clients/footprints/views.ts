// Compares the responses that a read gets before and after a request.

import { canonicalJson, type Json, objectIn } from '../../base/json.ts';
import { shortHash } from '../../base/short-hash.ts';
import type { StepResult } from '../steps/step.ts';
import { isTime } from './numbers.ts';

/** Deep enough for a field of a GraphQL object, and small enough to store for each reading. */
const FIELDS = { depthMax: 4, countMax: 200 };

/** By path, a hash of the whole response and of each field. A list is one field. */
export type View = ReadonlyMap<string, string>;

export function viewOf({ reply }: StepResult): View {
  const view = new Map<string, string>();
  const add = (path: string, value: Json, depth: number): void => {
    if (view.size >= FIELDS.countMax) return;
    view.set(path, shortHash(canonicalJson(value)));
    if (depth === FIELDS.depthMax) return;
    for (const [key, each] of Object.entries(objectIn(value)))
      add(`${path}.${key}`, each, depth + 1);
  };
  // Whether a timestamp changes depends on the speed of the request.
  const text = JSON.stringify(reply?.body ?? null, (_, value) => (isTime(value) ? 'time' : value));
  add('status', reply?.http?.status ?? 0, 0);
  add('$', JSON.parse(text), 0);
  return view;
}

export function changedFields(before: View, after: View): readonly string[] {
  return [...before.keys()].filter((path) => before.get(path) !== after.get(path));
}
