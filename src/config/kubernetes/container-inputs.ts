// Resolves the variables and mounted files of a container, as the kubelet does.

import { posix } from 'node:path';
import type { SecretKey } from '../../runtime/attachment.ts';
import type { ContainerSpec, NamespaceContent, PodObject, VolumeSource } from './objects.ts';

/** The value of a variable, or the content of a file. */
export interface Input {
  readonly text: string;
  /** Set if a Secret supplies it. */
  readonly source?: SecretKey | undefined;
}

/** By a variable's name, or by a file's path. */
export type Inputs = ReadonlyMap<string, Input>;

function keysOf(
  { configMaps, secrets }: NamespaceContent,
  configMap: string | undefined,
  secret: string | undefined,
): Inputs {
  const data = secret === undefined ? configMaps.get(configMap ?? '') : secrets.get(secret);
  return new Map(
    [...(data ?? [])].map(([key, text]) => [
      key,
      { text, source: secret === undefined ? undefined : { secret, key } },
    ]),
  );
}

/** Replaces `$(NAME)`. An unknown name stays, and `$$` is a literal `$`. */
export function expandReferences(text: string, variables: Inputs): string {
  return text.replace(/\$\$|\$\(([^()]+)\)/g, (written, name?: string) =>
    name === undefined ? '$' : (variables.get(name)?.text ?? written),
  );
}

function fieldOf({ metadata, status }: PodObject, path: string): string | undefined {
  const [, map, key = ''] = /^metadata\.(labels|annotations)\['(.*)'\]$/.exec(path) ?? [];
  if (map === 'labels' || map === 'annotations') return metadata[map]?.[key];
  return {
    'metadata.name': metadata.name,
    'metadata.namespace': metadata.namespace,
    'status.podIP': status?.podIP,
  }[path];
}

export function variablesOf(
  { env = [], envFrom = [] }: ContainerSpec,
  pod: PodObject,
  content: NamespaceContent,
): Inputs {
  const variables = new Map<string, Input>();
  for (const { prefix = '', configMapRef, secretRef } of envFrom) {
    for (const [key, input] of keysOf(content, configMapRef?.name, secretRef?.name))
      variables.set(prefix + key, input);
  }
  for (const { name, value = '', valueFrom } of env) {
    const { configMapKeyRef, secretKeyRef, fieldRef } = valueFrom ?? {};
    const key = (secretKeyRef ?? configMapKeyRef)?.key;
    const text = fieldRef ? (fieldOf(pod, fieldRef.fieldPath) ?? '') : value;
    const input =
      key === undefined
        ? { text: expandReferences(text, variables) }
        : keysOf(content, configMapKeyRef?.name, secretKeyRef?.name).get(key);
    if (input !== undefined) variables.set(name, input);
  }
  return variables;
}

/** By their paths in the volume. */
function projectedFiles(
  { configMap, secret }: VolumeSource,
  content: NamespaceContent,
): readonly (readonly [string, Input])[] {
  const keys = keysOf(content, configMap?.name, secret?.secretName ?? secret?.name);
  const items = (configMap ?? secret)?.items;
  if (items === undefined) return [...keys];
  return items.flatMap(({ key, path }) => {
    const input = keys.get(key);
    return input === undefined ? [] : [[path, input] as const];
  });
}

export function mountedFiles(
  { volumeMounts = [] }: ContainerSpec,
  { spec }: PodObject,
  content: NamespaceContent,
): Inputs {
  const files = new Map<string, Input>();
  for (const { name, mountPath, subPath = '' } of volumeMounts) {
    const volume = spec.volumes?.find((each) => each.name === name);
    const sources = volume?.projected?.sources ?? [volume ?? {}];
    for (const [path, input] of sources.flatMap((source) => projectedFiles(source, content))) {
      const inner = posix.relative(`/${subPath}`, `/${path}`);
      if (inner.split('/')[0] !== '..') files.set(posix.resolve('/', mountPath, inner), input);
    }
  }
  return files;
}
