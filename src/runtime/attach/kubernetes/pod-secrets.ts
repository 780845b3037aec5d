// Reads the Secrets of a namespace. Their values are concealed before any output can contain them.

import { InputError, messageOf } from '../../../base/errors.ts';
import { credentialsIn, generatedWordsIn } from '../../../base/secrets/secret-values.ts';
import type { Secrets } from '../../../base/secrets/secrets.ts';
import type { SecretKey } from '../../attachment.ts';
import type { Kubectl } from '../../host/kubectl.ts';

export interface StoredSecret {
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> };
  readonly type?: string;
  /** In base64. */
  readonly data?: Readonly<Record<string, string>>;
}

/** By the Secret's name, and then by key. */
export type SecretValues = ReadonlyMap<string, ReadonlyMap<string, string>>;

/** Helm stores each release, with its whole chart, in a Secret of this type. */
export const RELEASE_TYPE = 'helm.sh/release.v1';
/** Their values name something, such as the user `postgres`, and a log without them is unreadable. */
const NAMING_KEYS = /^(user(name)?|database|dbname|host|port|namespace|type|provider)$/i;

/** Default: all Secrets of the namespace, which needs the right to list them. */
export async function readSecrets(
  kubectl: Kubectl,
  secrets: Secrets | undefined,
  only?: readonly SecretKey[],
): Promise<SecretValues> {
  const names = only && [...new Set(only.map(({ secret }) => secret))];
  const get = async (name: string): Promise<readonly StoredSecret[]> => {
    const found = await kubectl.json<StoredSecret>(['get', 'secret', name, '--ignore-not-found']);
    return found === null ? [] : [found];
  };
  const found = await (names
    ? Promise.all(names.map(get)).then((all) => all.flat())
    : kubectl.list<StoredSecret>('secrets', `--field-selector=type!=${RELEASE_TYPE}`)
  ).catch((cause) => {
    throw new InputError({ message: `cannot read the Secrets: ${messageOf(cause)}`, cause });
  });
  for (const [key, value] of found.flatMap(valuesOf))
    for (const form of NAMING_KEYS.test(key) ? [] : formsOf(value)) secrets?.conceal(form);
  return new Map(found.map((secret) => [secret.metadata.name, new Map(valuesOf(secret))]));
}

export function valuesOf({
  data,
}: StoredSecret): readonly (readonly [key: string, value: string])[] {
  return Object.entries(data ?? {}).map(([key, encoded]) => [
    key,
    Buffer.from(encoded ?? '', 'base64').toString(),
  ]);
}

/** A server drops the newline that `echo` has added, and may log one password of a settings file. */
function formsOf(value: string): readonly string[] {
  return [value, value.trim(), ...credentialsIn(value), ...generatedWordsIn(value)];
}

/** Throws an `InputError` that lists the names or keys that exist. */
export function secretValue(values: SecretValues, { secret, key }: SecretKey): string {
  const data = values.get(secret);
  const value = data?.get(key);
  if (value !== undefined) return value;
  const known = [...(data ?? values).keys()].join(', ') || 'none';
  throw new InputError({
    message: data ? `the Secret ${secret} has no key ${key}` : `there is no Secret ${secret}`,
    hint: `correct the login in the config; ${data ? 'its keys' : 'Secrets found'}: ${known}`,
  });
}
