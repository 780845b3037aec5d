// Finds a placeholder such as `{wallet.id}` whose field does not exist, before its request is sent.
// The part before the dot is validated when the config is read.

import { outlineOf } from './http/responses.ts';
import { lookUp, rootOf, type Scope } from './template.ts';

export interface FieldPlaceholder {
  readonly name: string;
  /** In a path or header, null would be sent as an empty string. */
  readonly allowsNull: boolean;
}

export const MISSING_VALUE_HINT = 'correct the placeholder, or the value that it refers to';

export function findMissing<Placeholder extends FieldPlaceholder>(
  placeholders: readonly Placeholder[],
  scope: Scope,
): Placeholder | undefined {
  return placeholders.find(({ name, allowsNull }) => {
    // The first page of a list has no cursor.
    if (rootOf(name) === 'cursor' && !scope['cursor']) return false;
    const value = lookUp(name, scope);
    return value === undefined || (value === null && !allowsNull);
  });
}

/** Shows the fields that exist, but not their values, which may be secrets. */
export function missingText({ name }: FieldPlaceholder, scope: Scope): string {
  const root = rootOf(name);
  const value = scope[root] ?? null;
  const found = typeof value === 'object' ? outlineOf(value) : `a ${typeof value}`;
  return `the placeholder {${name}} has no value: ${root} is ${found}`;
}
