// Finds the parts of a namespace's Secrets that define the software: settings, and Helm's charts.

import { gunzip } from '../../../../base/input/gzip.ts';
import { LIMITS } from '../../../../base/input/limits.ts';
import {
  credentialsIn,
  isCredential,
  looksGenerated,
} from '../../../../base/secrets/secret-values.ts';
import { LENGTH_MIN } from '../../../../base/secrets/text-index.ts';

export interface StoredSecret {
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> };
  readonly type?: string;
  /** In base64. */
  readonly data?: Readonly<Record<string, string>>;
}

/** A name such as `Secret db`, and a text that must not be stored. */
export type Content = readonly [name: string, text: string];

interface Release {
  readonly chart: Readonly<
    Record<'templates' | 'files', readonly { name: string; data: string }[] | null>
  > & { readonly values: unknown };
}

const RELEASE = 'helm.sh/release.v1';
const PEM = /-----BEGIN [A-Z\d ]+-----[^-]*-----END [A-Z\d ]+-----/g;

/** Some charts keep the server's whole config in a Secret. Credentials are left out, since charts generate them. */
export function settingsIn(all: readonly StoredSecret[]): readonly Content[] {
  const secrets = all.filter(({ type }) => type !== RELEASE);
  const passwords = secrets
    .flatMap(valuesOf)
    .flatMap(([key, value]) => (isPassword(key, value) ? value : credentialsIn(value)))
    .filter((value) => value.length >= LENGTH_MIN)
    .toSorted((a, b) => b.length - a.length);
  const settingOf = (key: string, value: string): string =>
    isPassword(key, value)
      ? ''
      : passwords.reduce((text, each) => text.replaceAll(each, ''), value.replace(PEM, ''));
  return (
    secrets
      // The built-in types hold only tokens, logins and certificates.
      .filter(({ type }) => !type?.startsWith('kubernetes.io/'))
      .map((secret) => [
        `Secret ${secret.metadata.name}`,
        JSON.stringify(valuesOf(secret).map(([key, value]) => [key, settingOf(key, value)])),
      ])
  );
}

/** A chart also defines the objects that Ordeal does not list, and the hooks that Helm has deleted. */
export function chartsIn(all: readonly StoredSecret[]): readonly Content[] {
  return all
    .filter(({ type, metadata }) => type === RELEASE && metadata.labels?.status !== 'superseded')
    .map((secret) => {
      const [, encoded = ''] = valuesOf(secret).find(([key]) => key === 'release') ?? [];
      const name = secret.metadata.labels?.name ?? secret.metadata.name;
      return [`Helm release ${name}`, chartIn(encoded)];
    });
}

/** An unknown format is compared whole. It then differs in each cluster, which the sweep reports. */
function chartIn(encoded: string): string {
  try {
    const release = gunzip(Buffer.from(encoded, 'base64'), 'a Helm release', LIMITS.blob);
    const { chart } = JSON.parse(release.toString()) as Release;
    // Helm 4 also stores the time of each file.
    const files = [...(chart.templates ?? []), ...(chart.files ?? [])].map(({ name, data }) => [
      name,
      data,
    ]);
    return JSON.stringify([files.sort(), chart.values]);
  } catch {
    return encoded;
  }
}

function valuesOf({ data = {} }: StoredSecret): readonly (readonly [string, string])[] {
  return Object.entries(data).map(([key, encoded]) => [
    key,
    Buffer.from(encoded, 'base64').toString().trim(),
  ]);
}

/** One word, unlike the content of a settings file such as `secret.conf`. */
function isPassword(key: string, value: string): boolean {
  const isWord = /^[\w+/-]+=*$/.test(value);
  return isCredential(key) ? !/[\s{]/.test(value) : isWord && looksGenerated(value);
}
