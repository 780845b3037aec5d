/** A JSON value. Histories, messages, plans and results consist of these. */
export type Json =
  null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

/** A JSON object. */
export type JsonObject = { readonly [name: string]: Json };

/** The value where it is an object; else one without anything in it. */
export function objectIn(value: Json | undefined): JsonObject {
  return isObject(value) ? value : {};
}

/**
 * `{...base, ...more}`, for what is done with every message. Where a literal begins with a spread
 * and goes on with new members, Node 20 makes a hidden class for each object: that takes ten times
 * as long, and slows down all code that reads the object afterwards.
 */
export function extended<Base extends object, const More extends object>(
  base: Base,
  more: More,
): Base & More {
  const whole: Record<string, unknown> = {};
  for (const name in base) whole[name] = base[name];
  for (const name in more) whole[name] = more[name];
  return whole as Base & More;
}

/** One line of JSON, also for Node.js's `readline`, which ends a line at U+2028 and U+2029 too. */
export function jsonLine(value: object): string {
  const text = JSON.stringify(value);
  return `${text.replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029')}\n`;
}

/** JSON text with object keys sorted, equal for equal values. */
export function canonicalJson(value: Json): string {
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(canonicalJson).join(',')}]`;
  const object = value as JsonObject;
  const names = Object.keys(object).sort();
  return `{${names.map((name) => `${JSON.stringify(name)}:${canonicalJson(object[name] as Json)}`).join(',')}}`;
}

export function isObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
