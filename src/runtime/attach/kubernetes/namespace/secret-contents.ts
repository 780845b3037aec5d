// Finds the parts of a namespace's Secrets that define the software: settings, and Helm's releases.

import { CHART_DEFINITION } from '../../../../base/definition-marks.ts';
import {
  credentialsIn,
  isCredential,
  looksGenerated,
} from '../../../../base/secrets/secret-values.ts';
import { LENGTH_MIN } from '../../../../base/secrets/text-index.ts';
import { RELEASE_TYPE, type StoredSecret, valuesOf } from '../pod-secrets.ts';
import type { Release } from './helm-release.ts';

/** A name such as `Secret db`, and a text that must not be stored, or null for a credential. */
export type Content = readonly [name: string, text: string | null];

export const PEM: RegExp = /-----BEGIN [A-Z\d ]+-----[^-]*-----END [A-Z\d ]+-----/g;
const WORD = /^[\w+/-]+=*$/;
/** Several lines, JSON, a URL or an assignment. */
const SETTINGS = /\n|^\{\s*"|^[\w+]+:\/\/|^[\w.,-]{3,}=[\w"']/;

/** Some charts keep the server's whole config in a Secret. Credentials are left out, since charts generate them. */
export function contentsOf(
  all: readonly StoredSecret[],
  releases: readonly Release[],
): readonly Content[] {
  const secrets = all.filter(({ type }) => type !== RELEASE_TYPE);
  // A word that is a setting has its own entry, so other texts can do without it.
  const removed = secrets
    .flatMap(trimmedValuesOf)
    .flatMap(([key, value]) =>
      WORD.test(value) || isPassword(key, value) ? value : passwordsIn(value),
    )
    .filter((value) => value.length >= LENGTH_MIN)
    .toSorted((a, b) => b.length - a.length);
  const stripped = (text: string): string =>
    removed.reduce((rest, each) => rest.replaceAll(each, ''), text.replace(PEM, ''));
  const settingsOf = (secret: StoredSecret): readonly Content[] =>
    trimmedValuesOf(secret).map(([key, value]) => {
      const setting = WORD.test(value) ? value : stripped(value);
      return [`Secret ${secret.metadata.name}/${key}`, isPassword(key, value) ? null : setting];
    });
  return [
    ...secrets.filter(hasSettings).flatMap(settingsOf),
    ...releases.flatMap((release) => releaseContents(release, stripped)),
  ];
}

/** The built-in types hold only tokens, logins and certificates. */
export function hasSettings({ type }: StoredSecret): boolean {
  return type !== RELEASE_TYPE && !type?.startsWith('kubernetes.io/');
}

function releaseContents(
  { name, chart, values }: Release,
  stripped: (text: string) => string,
): readonly Content[] {
  const settingOf = (key: string, value: unknown): unknown => {
    if (typeof value !== 'string') return value;
    return isCredential(key) && isPassword(key, value) ? '' : stripped(value);
  };
  return [
    [`${CHART_DEFINITION} ${name}`, JSON.stringify(chart)],
    [`values of the Helm release ${name}`, JSON.stringify(values, settingOf)],
  ];
}

function trimmedValuesOf(secret: StoredSecret): readonly (readonly [string, string])[] {
  return valuesOf(secret).map(([key, value]) => [key, value.trim()]);
}

function isPassword(key: string, value: string): boolean {
  if (!isCredential(key)) return WORD.test(value) && looksGenerated(value);
  return value.length >= LENGTH_MIN && !SETTINGS.test(value);
}

/** Includes those of lines such as `requirepass VALUE`. */
function passwordsIn(text: string): readonly string[] {
  const lines = [...text.matchAll(/^[ \t]*([\w.-]+)[ \t]+"?([^\s"]+)"?[ \t]*$/gm)];
  const named = lines.flatMap(([, name = '', value = '']) => (isCredential(name) ? value : []));
  return [...credentialsIn(text), ...named];
}
