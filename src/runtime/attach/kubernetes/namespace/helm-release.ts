// Reads the record that Helm keeps of a release, in a Secret.

import { gunzip } from '../../../../base/input/gzip.ts';
import { LIMITS } from '../../../../base/input/limits.ts';
import { manifestObjects, type WrittenObject } from '../../../../yaml/manifest-objects.ts';
import { RELEASE_TYPE, type StoredSecret, valuesOf } from '../pod-secrets.ts';

type Files = readonly { readonly name: string; readonly data: string }[] | null;

interface StoredRelease {
  readonly chart: { readonly templates?: Files; readonly files?: Files; readonly values: unknown };
  readonly config?: unknown;
  readonly manifest?: string;
  readonly hooks?: readonly { readonly manifest: string; readonly events: string[] }[] | null;
}

export interface Release {
  readonly name: string;
  /** Its files and default values, without its subcharts, which Helm does not store. */
  readonly chart: unknown;
  /** The values of `--values` and `--set`. */
  readonly values: unknown;
  /** What it has created, including the hooks that Helm has deleted since. */
  readonly objects: readonly WrittenObject[];
}

export function isCurrentRelease({ type, metadata }: StoredSecret): boolean {
  return type === RELEASE_TYPE && metadata.labels?.['status'] !== 'superseded';
}

export function releaseName({ metadata }: StoredSecret): string {
  return metadata.labels?.['name'] ?? metadata.name;
}

/** Undefined if its format is unknown. */
export function releaseIn(secret: StoredSecret): Release | undefined {
  const [, encoded = ''] = valuesOf(secret).find(([key]) => key === 'release') ?? [];
  try {
    const text = gunzip(Buffer.from(encoded, 'base64'), 'a Helm release', LIMITS.blob).toString();
    const { chart, config = {}, manifest = '', hooks } = JSON.parse(text) as StoredRelease;
    // Helm 4 also stores the time of each file.
    const files = [...(chart.templates ?? []), ...(chart.files ?? [])].map((file) => [
      file.name,
      file.data,
    ]);
    // The other hooks, such as tests, have not run, and often have random names.
    const ran = (hooks ?? []).filter(({ events }) => /install|upgrade/.test(events.join()));
    return {
      name: releaseName(secret),
      chart: [files.sort(), chart.values],
      values: config,
      objects: [manifest, ...ran.map((hook) => hook.manifest)].flatMap(objectsIn),
    };
  } catch {
    return undefined;
  }
}

/** Kubernetes stores the `stringData` of a Secret as `data`. */
function objectsIn(manifest: string): readonly WrittenObject[] {
  return manifestObjects(manifest).map(({ object }) => {
    if (object.kind !== 'Secret') return object;
    const encoded = Object.entries(object['stringData'] ?? {}).map(([key, value]) => [
      key,
      Buffer.from(String(value)).toString('base64'),
    ]);
    return { ...object, data: { ...Object(object['data']), ...Object.fromEntries(encoded) } };
  });
}
