// Where something is in a JSON value: `$.kvs[0].value`, `$['a b']`, and `$.kvs[*].value` for a list
// of what is at that place in each of them. The part of RFC 9535 that names one place.

import type { Json } from '../../base/json.ts';

/** A field, a place in a list, or all of a list. */
export type PathStep = string | number | typeof EACH;
export const EACH: unique symbol = Symbol('each');

const STEP = /^(?:\.([\p{L}_][\p{L}\p{N}_-]*)|\['([^']*)'\]|\["([^"]*)"\]|\[(\d+)\]|\[(\*)\])/u;

/** Null where it is no such path. */
export function parsePath(text: string): readonly PathStep[] | null {
  if (!text.startsWith('$')) return null;
  const steps: PathStep[] = [];
  let rest = text.slice(1);
  while (rest !== '') {
    const match = STEP.exec(rest);
    if (match === null) return null;
    const [whole, name, single, double, place, each] = match;
    if (each !== undefined) steps.push(EACH);
    else if (place !== undefined) steps.push(Number(place));
    else steps.push(name ?? single ?? double ?? '');
    rest = rest.slice(whole.length);
  }
  return steps;
}

/** Undefined where the path leads nowhere. */
export function valueAt(value: Json | undefined, path: readonly PathStep[]): Json | undefined {
  const [step, ...rest] = path;
  if (step === undefined || value === undefined) return value;
  if (step === EACH) {
    if (!Array.isArray(value)) return undefined;
    const found = value.map((each) => valueAt(each, rest));
    return found.every((each) => each !== undefined) ? found : undefined;
  }
  if (typeof value !== 'object' || value === null) return undefined;
  return Object.hasOwn(value, step)
    ? valueAt((value as Readonly<Record<string, Json>>)[step], rest)
    : undefined;
}
