// Maps the volumes of a deployment to simulated trees, as the Docker runtime maps them to its own.

import { posix } from 'node:path';
import { CapabilityError } from '../../../base/errors.ts';
import { isFile } from '../../../base/node-package.ts';
import type { NodeId } from '../../../node/types.ts';
import type { Mount } from '../../deployment/volumes.ts';
import { isWithin } from './calls.ts';
import { innermost, rebase } from './paths.ts';
import type { FileMount, PathPair, Store } from './types.ts';

export interface UsedMount extends Mount {
  readonly node: NodeId;
  /** See `ProcessDriver.usesFiles`. */
  readonly usesFiles: boolean;
  /** Whether this node's image leaves the new volume to root. */
  readonly isRootOwned: boolean;
}

/** The writable bind mounts that have a tree of their own. The others are parts of these. */
export type Copies = readonly PathPair[];

const DATABASE_DIRECTORY = /^\/(data|var\/lib\/postgresql)(\/|$)/;

/** With storage faults, a writable directory within another is separate, so that it can fail alone. */
export function findCopies(mounts: readonly UsedMount[], hasStorageFaults: boolean): Copies {
  const all = mounts.flatMap(({ volume, path, isReadOnly, usesFiles }) =>
    volume.kind === 'copy' && usesFiles ? { path, local: volume.source, isReadOnly } : [],
  );
  return all.filter(
    ({ local, isReadOnly }) =>
      (hasStorageFaults && !isReadOnly && !isFile(local)) ||
      !all.some((other) => other.local !== local && isWithin(local, other.local)),
  );
}

/** Throws if a stepped database shares a volume. It may share configuration files and scripts. */
export function checkSharing(mounts: readonly UsedMount[]): void {
  for (const { volume, path, node, usesFiles } of mounts) {
    if (usesFiles || volume.kind === 'private' || volume.kind === 'host') continue;
    if (volume.kind === 'copy' && (!DATABASE_DIRECTORY.test(path) || isFile(volume.source)))
      continue;
    const other = mounts.find((one) => one.volume.id === volume.id && one.node !== node);
    if (other === undefined) continue;
    const name = volume.kind === 'named' ? volume.name : volume.source;
    throw new CapabilityError({
      message: `the volume ${name} cannot be simulated: ${node} shares it with ${other.node}, but the files of Redis and PostgreSQL are not on the simulated disk`,
      hint: `mount it only in ${node}, or use --runtime docker`,
    });
  }
}

/** `initial` returns the content of a new volume. */
export function volumeMounts(
  { volume, path: target, isReadOnly }: Mount,
  copies: Copies,
  initial: () => readonly PathPair[],
): FileMount[] {
  const path = posix.resolve('/', target);
  const access = isReadOnly ? 'read' : 'write';
  if (volume.kind === 'host') return [hostMount(path, volume.source, 'layer', 'read')];
  if (volume.kind !== 'copy')
    return [{ path, access, store: { id: volume.id, kind: 'volume', content: initial() } }];
  const mountOf = (source: string): FileMount => {
    const at = rebase(source, volume.source, path);
    const copy = innermost(copies, source, ({ local }) => local) ?? { path, local: source };
    if (isFile(copy.local)) return hostMount(at, source, 'shared', access);
    const store = { ...hostMount(at, copy.local, 'volume', access).store, label: copy.path };
    return { path: at, store, access, part: rebase(source, copy.local, '/') };
  };
  const nested = copies
    .filter(({ local }) => local !== volume.source && isWithin(local, volume.source))
    .map(({ local }) => ({ ...mountOf(local), isNested: true }));
  return [mountOf(volume.source), ...nested];
}

/** Mounts a tree that starts as a copy of the file or directory `local`. */
export function hostMount(
  path: string,
  local: string,
  kind: Store['kind'],
  access: FileMount['access'],
): FileMount {
  const part = isFile(local) ? `/${posix.basename(local)}` : '/';
  const store = { id: `${kind}:${local}`, kind, content: [{ path: part, local }] };
  return { path, store, part, access };
}
