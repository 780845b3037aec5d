// Logins that come from Kubernetes Secrets. Each namespace has other values, so a client keeps the
// reference, and reads the value from the cluster of its run.

import type { JsonObject } from '../base/json.ts';
import type { Links, SecretReference } from '../config/definition.ts';
import { text } from '../schema/text.ts';
import { tlsContextOf } from './tls/context.ts';

/** One reference, and the keys that lead to it in its system. */
export interface SecretUse {
  readonly reference: SecretReference;
  readonly path: readonly string[];
}

export const secretReferenceSchema: JsonObject = {
  type: 'object',
  description: 'with pods: a value of a Secret in their namespace',
  additionalProperties: false,
  required: ['secret', 'key'],
  properties: { secret: text('the name of the Secret'), key: text('the key in its data') },
};

export function orSecret({ description = '', ...schema }: JsonObject): JsonObject {
  return { description, oneOf: [schema, secretReferenceSchema] };
}

/** Also true for a malformed reference, which `withPodSecrets` refuses. */
export function isSecretReference(value: unknown): value is SecretReference {
  return typeof value === 'object' && value !== null && 'secret' in value;
}

/** `path` leads to `values`. */
export function secretUses(values: object, path: readonly string[]): readonly SecretUse[] {
  return Object.entries(values).flatMap(([name, reference]) =>
    isSecretReference(reference) ? { reference, path: [...path, name] } : [],
  );
}

/** Replaces each reference by its value. `isHidden` is false for a name, such as that of a user. */
export function withSecretValues<T>(
  values: Readonly<Record<string, T | SecretReference>>,
  links: Links,
  isHidden: (name: string) => boolean,
): Readonly<Record<string, T | string>> {
  return Object.fromEntries(
    Object.entries(values).map(([name, value]) => [
      name,
      isSecretReference(value) ? tlsContextOf(links).secret(value, isHidden(name)) : (value as T),
    ]),
  );
}
