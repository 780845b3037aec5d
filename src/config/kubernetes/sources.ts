// The ways to deploy that `ordeal init` accepts: a chart, a kustomization, manifests or a command.

import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { LIMITS } from '../../base/input/limits.ts';
import { readText } from '../../base/input/read-file.ts';
import { quoteWord } from '../../base/shell-word.ts';
import { sentenceList } from '../../base/text.ts';
import { yamlFilesIn } from '../compose/draft/find-files.ts';
import { type ManifestObject, objectsIn } from './manifests.ts';

/** Paths are relative to the directory of the config. */
export type DeploySource =
  | {
      readonly kind: 'chart';
      readonly chart: string;
      readonly release: string;
      readonly values: readonly string[];
    }
  | { readonly kind: 'kustomization'; readonly directory: string }
  | { readonly kind: 'manifests'; readonly files: readonly string[] }
  | { readonly kind: 'command'; readonly command: string };

const CHART = 'Chart.yaml';
const KUSTOMIZATIONS = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
/** Helm permits 53 characters, but charts append to the name. */
const RELEASE_MAX = 24;

/** With `./`, so that no tool reads it as a flag or as a chart of a repository. */
function pathFrom(folder: string, name: string): string {
  const path = relative(folder, resolve(folder, name));
  return /^\.\.(\/|$)/.test(path) ? path : `./${path}`.replace(/\/$/, '');
}

function isDirectory(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

/** Empty for anything but a readable manifest. */
function objectsAt(path: string): readonly ManifestObject[] {
  try {
    const text = statSync(path).isFile() ? readText(path, LIMITS.config) : '';
    return text.includes('apiVersion') ? objectsIn(text) : [];
  } catch {
    return [];
  }
}

function manifestsIn(directory: string): readonly string[] {
  return readdirSync(directory)
    .filter((name) => /\.(ya?ml|json)$/.test(name))
    .sort()
    .map((name) => join(directory, name))
    .filter((path) => objectsAt(path).length > 0);
}

/** `reference` is a directory, an archive, a URL or `repository/name`. */
export function chartSource(
  folder: string,
  reference: string,
  values: readonly string[],
): DeploySource {
  const path = resolve(folder, basename(reference) === CHART ? dirname(reference) : reference);
  const isLocal = existsSync(path);
  if (
    isDirectory(path) ? !existsSync(join(path, CHART)) : !isLocal && !/^\w[^/]*\/./.test(reference)
  )
    throw new UsageError({
      message: `--chart: ${reference} ${isLocal ? `has no ${CHART}` : 'does not exist'}`,
      hint: 'name the directory or archive of a chart, REPOSITORY/NAME, or an oci:// URL',
    });
  const missing = values.find(
    // Each run reads it again, so a pipe is not enough.
    (name) => !statSync(resolve(folder, name), { throwIfNoEntry: false })?.isFile(),
  );
  if (missing !== undefined)
    throw new UsageError({
      message: `--values: ${missing} does not exist, or is not a file`,
      hint: 'name a values file',
    });
  const declared = isDirectory(path)
    ? /^name: *["']?([\w.-]+)/m.exec(readText(join(path, CHART), LIMITS.config))?.[1]
    : undefined;
  const release = (declared ?? basename(reference).replace(/(-v?\d+\.\d.*|\.tgz|[:@].*)$/, ''))
    .toLowerCase()
    .replace(/[^a-z\d]+/g, '-')
    .slice(0, RELEASE_MAX)
    .replace(/^[-\d]+|-$/g, '');
  return {
    kind: 'chart',
    chart: isLocal ? pathFrom(folder, path) : reference,
    release: release || 'db',
    values: values.map((name) => pathFrom(folder, name)),
  };
}

/** Null if it is neither a chart nor a kustomization. */
function packageAt(folder: string, path: string): DeploySource | null {
  const isMarker = [CHART, ...KUSTOMIZATIONS].includes(basename(path));
  const directory = isMarker && existsSync(path) ? dirname(path) : path;
  if (existsSync(join(directory, CHART))) return chartSource(folder, directory, []);
  return KUSTOMIZATIONS.some((name) => existsSync(join(directory, name)))
    ? { kind: 'kustomization', directory: pathFrom(folder, directory) }
    : null;
}

/** The source in the operands of `init`. Null if none of them is for Kubernetes. */
export function namedSource(folder: string, names: readonly string[]): DeploySource | null {
  const paths = names.map((name) => resolve(folder, name));
  const [whole] = paths.flatMap((path) => packageAt(folder, path) ?? []);
  if (whole !== undefined && names.length === 1) return whole;
  if (whole !== undefined)
    throw new UsageError({
      message: `${sourceTitle(whole)} cannot be combined with other files`,
      hint: "pass a chart's values with --values, or the whole command with --deploy",
    });
  const found = paths.map((path) =>
    isDirectory(path) ? manifestsIn(path) : objectsAt(path).length > 0 ? [path] : [],
  );
  if (found.flat().length === 0) return null;
  const other = names.find((_, index) => found[index]?.length === 0);
  if (other !== undefined) throw notManifest(folder, other);
  return {
    kind: 'manifests',
    files: [...new Set(found.flat())].map((each) => pathFrom(folder, each)),
  };
}

export function notManifest(folder: string, name: string): UsageError {
  return new UsageError({
    message: existsSync(resolve(folder, name))
      ? `${name}: expected Kubernetes objects with apiVersion, kind and metadata.name`
      : `${name} does not exist`,
    hint: 'name manifests, a kustomization, or a chart with --chart',
  });
}

/** The charts, the kustomizations and the directories with a StatefulSet, the nearest first. */
export function findSources(folder: string): readonly DeploySource[] {
  const sources: DeploySource[] = [];
  const packages: string[] = [];
  for (const [directory, files] of Map.groupBy(yamlFilesIn(folder), dirname)) {
    if (packages.some((each) => directory.startsWith(`${each}/`))) continue;
    const whole = packageAt(folder, directory);
    if (whole !== null) {
      sources.push(whole);
      packages.push(directory);
    } else if (files.some((path) => objectsAt(path).some(({ kind }) => kind === 'StatefulSet'))) {
      const files = manifestsIn(directory).map((path) => pathFrom(folder, path));
      sources.push({ kind: 'manifests', files });
    }
  }
  return sources;
}

export function sourceTitle(source: DeploySource): string {
  switch (source.kind) {
    case 'chart':
      return `the chart ${source.chart === '.' ? 'in this directory' : source.chart}`;
    case 'kustomization':
      return `the kustomization in ${source.directory === '.' ? 'this directory' : source.directory}`;
    case 'manifests':
      return `the manifests in ${sentenceList(source.files)}`;
    case 'command':
      return 'the deploy command';
  }
}

/** The arguments of `init` that select it. */
export function initArguments(source: DeploySource): readonly string[] {
  switch (source.kind) {
    case 'chart':
      return ['--chart', source.chart, ...source.values.flatMap((path) => ['--values', path])];
    case 'kustomization':
      return [source.directory];
    case 'manifests':
      return source.files;
    case 'command':
      return ['--deploy', source.command];
  }
}

/** The arguments of `helm install` and `helm template`. */
export function helmArguments({
  release,
  chart,
  values,
}: Extract<DeploySource, { kind: 'chart' }>): readonly string[] {
  return [release, chart, ...values.flatMap((path) => ['--values', path])];
}

/** With an explicit namespace, kubectl refuses an object that a later edit gives another one. */
export function deployCommand(source: DeploySource): string {
  if (source.kind === 'command') return source.command;
  const words =
    source.kind === 'chart'
      ? ['helm', 'install', ...helmArguments(source)]
      : source.kind === 'kustomization'
        ? ['kubectl', 'apply', '-k', source.directory]
        : ['kubectl', 'apply', ...source.files.flatMap((path) => ['-f', path])];
  const quoted = words.map((word) => (/^[\w@:=+./-]+$/.test(word) ? word : quoteWord(word)));
  return `${quoted.join(' ')} --namespace {namespace}`;
}
