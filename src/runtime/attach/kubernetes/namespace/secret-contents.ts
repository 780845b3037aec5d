// Finds the parts of a namespace's Secrets that define the software: settings, and Helm's releases.

import { CHART_DEFINITION } from '../../../../base/definition-marks.ts';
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

/** A name such as `Secret db`, and a text that must not be stored, or null for a credential. */
export type Content = readonly [name: string, text: string | null];

interface Release {
  readonly chart: Readonly<
    Record<'templates' | 'files', readonly { name: string; data: string }[] | null>
  > & { readonly values: unknown };
  /** The values of `--values` and `--set`. */
  readonly config?: unknown;
}

const RELEASE = 'helm.sh/release.v1';
const PEM = /-----BEGIN [A-Z\d ]+-----[^-]*-----END [A-Z\d ]+-----/g;
const WORD = /^[\w+/-]+=*$/;
/** Several lines, JSON, a URL or an assignment. */
const SETTINGS = /\n|^\{\s*"|^[\w+]+:\/\/|^[\w.,-]{3,}=[\w"']/;

/** Some charts keep the server's whole config in a Secret. Credentials are left out, since charts generate them. */
export function contentsOf(all: readonly StoredSecret[]): readonly Content[] {
  const secrets = all.filter(({ type }) => type !== RELEASE);
  // A word that is a setting has its own entry, so other texts can do without it.
  const removed = secrets
    .flatMap(valuesOf)
    .flatMap(([key, value]) =>
      WORD.test(value) || isPassword(key, value) ? value : passwordsIn(value),
    )
    .filter((value) => value.length >= LENGTH_MIN)
    .toSorted((a, b) => b.length - a.length);
  const stripped = (text: string): string =>
    removed.reduce((rest, each) => rest.replaceAll(each, ''), text.replace(PEM, ''));
  const settingsOf = (secret: StoredSecret): readonly Content[] => {
    const name = `Secret ${secret.metadata.name}`;
    return [
      [name, Object.keys(secret.data ?? {}).join()],
      ...valuesOf(secret).map(([key, value]): Content => {
        const setting = WORD.test(value) ? value : stripped(value);
        return [`${name}/${key}`, isPassword(key, value) ? null : setting];
      }),
    ];
  };
  return [
    // The built-in types hold only tokens, logins and certificates.
    ...secrets.filter(({ type }) => !type?.startsWith('kubernetes.io/')).flatMap(settingsOf),
    ...all
      .filter(({ type, metadata }) => type === RELEASE && metadata.labels?.status !== 'superseded')
      .flatMap((secret) => releaseContents(secret, stripped)),
  ];
}

/** A release also defines the objects that Ordeal does not list, and the hooks that Helm has deleted. */
function releaseContents(
  secret: StoredSecret,
  stripped: (text: string) => string,
): readonly Content[] {
  const [, encoded = ''] = valuesOf(secret).find(([key]) => key === 'release') ?? [];
  const name = secret.metadata.labels?.name ?? secret.metadata.name;
  const settingOf = (key: string, value: unknown): unknown => {
    if (typeof value !== 'string') return value;
    return isCredential(key) && isPassword(key, value) ? '' : stripped(value);
  };
  try {
    const release = gunzip(Buffer.from(encoded, 'base64'), 'a Helm release', LIMITS.blob);
    const { chart, config = {} } = JSON.parse(release.toString()) as Release;
    // Helm 4 also stores the time of each file.
    const files = [...(chart.templates ?? []), ...(chart.files ?? [])].map((file) => [
      file.name,
      file.data,
    ]);
    return [
      [`${CHART_DEFINITION} ${name}`, JSON.stringify([files.sort(), chart.values])],
      [`values of the Helm release ${name}`, JSON.stringify(config, settingOf)],
    ];
  } catch {
    // An unknown format differs in each cluster, which the sweep reports.
    return [[`Helm release ${name}`, encoded]];
  }
}

function valuesOf({ data = {} }: StoredSecret): readonly (readonly [string, string])[] {
  return Object.entries(data).map(([key, encoded]) => [
    key,
    Buffer.from(encoded, 'base64').toString().trim(),
  ]);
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
