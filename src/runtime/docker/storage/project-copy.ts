// A run's copy of the project files that its services may write to, or that the engine cannot see.
// It is one volume of the run, filled through the engine's API and removed like any other volume.

import { existsSync, realpathSync } from 'node:fs';
import type Docker from 'dockerode';
import type { DataDirectory } from '../../disk/server-disks.ts';
import type { ServerMount, ServerProcess } from '../../implementation.ts';
import { readContainerFile } from '../containers/container-file.ts';
import { createContainer } from '../containers/create-container.ts';
import { withThrowaway } from '../containers/throwaway.ts';
import { call, type Engine } from '../engine/engine.ts';
import { type Labels, PART_LABEL } from '../engine/labels.ts';
import type { Resources } from '../engine/resources.ts';
import { findSharedPaths } from '../engine/shared-files.ts';
import { packTar } from '../engine/tar.ts';
import { type Identity, identityOf, ROOT } from '../images/image-user.ts';
import type { ServerImages } from '../images/server-image.ts';
import { inBaseImage } from '../nodes/node-program.ts';
import { copyRoots, listCopiedFiles, pathInCopy } from './copied-files.ts';
import { type FileSharing, withOwners } from './copy-owners.ts';

export interface ProjectCopy {
  /** The name of the volume that holds it. */
  readonly volume: string;
  /** Where the engine keeps each copied directory, by its `copyOf`. */
  readonly directories: ReadonlyMap<string, DataDirectory>;
  /** The part of the copy that serves a mount; null where the mount is not copied. */
  mountOf(mount: ServerMount): Docker.MountSettings | null;
}

export interface ProjectCopyParts {
  readonly engine: Engine;
  readonly resources: Resources;
  readonly images: ServerImages;
  /** Of the volume, and of the container through which it is filled. */
  readonly name: string;
  readonly labels: Labels;
  /** An image with Node.js. */
  readonly imageId: string;
  /** Whether a snapshot fills the volume instead. */
  readonly isRestored?: boolean | undefined;
}

const STAGING_PATH = '/copy';
const COPY_DEADLINE_MS = 15 * 60_000;
/** From this API version on, a part of a volume can be mounted. */
const SUBPATH_API_MINOR = 45;

/** Makes the copy for all processes of a run. Rejects with an `InputError` for a bad source. */
export async function copyProject(
  parts: ProjectCopyParts,
  described: readonly ServerProcess[],
): Promise<ProjectCopy> {
  const processes = await Promise.all(described.map((one) => withProgramMounts(one, parts)));
  const sourceOf = await findCopied(parts, processes.flatMap(mountsOf));
  const sources = processes.flatMap(mountsOf).flatMap((mount) => sourceOf(mount) ?? []);
  if (sources.length === 0)
    return { volume: parts.name, directories: new Map(), mountOf: () => null };
  const roots = copyRoots(sources);
  const files = listCopiedFiles(roots, sources);
  const entries = parts.isRestored
    ? []
    : withOwners(files, await sharingOf(parts, roots, processes, sourceOf));

  const { engine, resources, name } = parts;
  const what = 'copying the bind mounts';
  resources.note('volume', name);
  // It stays until the run ends, so that the volume is in use and cannot be pruned.
  const staging = await call(
    what,
    resources.make('container', name, () => createContainer(engine, stagingSpec(parts))),
  );
  const options = { path: STAGING_PATH, copyUIDGID: false };
  if (entries.length > 0)
    await call(what, staging.putArchive(packTar(entries), options), COPY_DEADLINE_MS);
  const { Mountpoint: folder } = await call(what, engine.docker.getVolume(name).inspect());
  const hasSubpaths = Number(engine.apiVersion.split('.')[1]) >= SUBPATH_API_MINOR;
  const directories = new Map<string, DataDirectory>();
  for (const { copyOf, target, isReadOnly } of processes.flatMap(mountsOf)) {
    if (copyOf === undefined || isReadOnly === true) continue;
    const path = pathInCopy(roots, copyOf);
    if (!files.some((entry) => entry.path === path && entry.kind === 'directory')) continue;
    directories.set(copyOf, { path: `${folder}/${path}`, label: target });
  }
  return {
    volume: name,
    directories,
    mountOf(mount) {
      const source = sourceOf(mount);
      const path = source === undefined ? null : pathInCopy(roots, source);
      if (path === null) return null;
      const common = { Target: mount.target, ReadOnly: !isWritable(mount) };
      if (!hasSubpaths) return { ...common, Type: 'bind', Source: `${folder}/${path}` };
      const VolumeOptions = { ...volumeOptions(parts.labels), Subpath: path };
      return { ...common, Type: 'volume', Source: name, VolumeOptions };
    },
  };
}

/** The real path that is copied for a mount, if any. */
type SourceOf = (mount: ServerMount) => string | undefined;

async function findCopied(
  parts: ProjectCopyParts,
  mounts: readonly ServerMount[],
): Promise<SourceOf> {
  const paths = [...new Set(mounts.flatMap(({ path }) => path ?? []))].filter(existsSync);
  const shared = await findSharedPaths(parts, paths);
  const unseen = paths.filter((path) => !shared.includes(path));
  const copied = new Map(unseen.map((path) => [path, realpathSync(path)]));
  return ({ copyOf, path = '' }) => copyOf ?? copied.get(path);
}

async function withProgramMounts(
  described: ServerProcess,
  { images }: ProjectCopyParts,
): Promise<ServerProcess> {
  if (!described.sources.some(({ kind }) => kind === 'node')) return described;
  const { mainModule } = await images.of(described);
  return mainModule === undefined ? described : inBaseImage(described, mainModule);
}

function isWritable({ copyOf, isReadOnly }: ServerMount): boolean {
  return copyOf !== undefined && isReadOnly !== true;
}

function mountsOf({ container }: ServerProcess): readonly ServerMount[] {
  return container?.mounts ?? [];
}

function volumeOptions(labels: Labels): NonNullable<Docker.MountSettings['VolumeOptions']> {
  return { NoCopy: true, Labels: labels, DriverConfig: { Name: 'local', Options: {} } };
}

function stagingSpec({ name, labels, imageId }: ProjectCopyParts): Docker.ContainerCreateOptions {
  return {
    name,
    Image: imageId,
    Cmd: ['node', '--version'],
    Labels: { ...labels, [PART_LABEL]: 'copy' },
    HostConfig: {
      NetworkMode: 'none',
      Mounts: [
        {
          Type: 'volume',
          Source: name,
          Target: STAGING_PATH,
          VolumeOptions: volumeOptions(labels),
        },
      ],
    },
  };
}

async function sharingOf(
  parts: ProjectCopyParts,
  roots: readonly string[],
  processes: readonly ServerProcess[],
  sourceOf: SourceOf,
): Promise<FileSharing> {
  const info = (await call('querying engine information', parts.engine.docker.info())) as {
    readonly SecurityOptions?: readonly string[] | null;
    readonly OperatingSystem?: string;
  };
  if (process.platform === 'linux' && info.OperatingSystem !== 'Docker Desktop') {
    const isRootless = (info.SecurityOptions ?? []).some((option) => option.includes('rootless'));
    return { kind: isRootless ? 'rootless' : 'direct' };
  }
  const owners: { readonly path: string; readonly user: Identity }[] = [];
  for (const one of processes) {
    // A read-only file may be readable by its owner alone, as secrets are.
    const owned = mountsOf(one).filter((mount) => isWritable(mount) || mount.path !== undefined);
    const sources = owned.flatMap((mount) => sourceOf(mount) ?? []);
    if (sources.length === 0) continue;
    const user = await userOf(one, parts);
    for (const source of sources) {
      if (user.uid !== 0) owners.push({ path: pathInCopy(roots, source) ?? '', user });
    }
  }
  // The innermost mount decides.
  owners.sort((a, b) => b.path.length - a.path.length);
  return {
    kind: 'virtual',
    userOf: (path) => owners.find((owner) => `${path}/`.startsWith(`${owner.path}/`))?.user ?? ROOT,
  };
}

async function userOf(
  described: ServerProcess,
  { engine, images, labels }: ProjectCopyParts,
): Promise<Identity> {
  return identityOf(described.user ?? (await images.of(described)).user, async (path) => {
    const { id, name } = await images.of(described);
    const what = `reading ${path} of ${name}`;
    return withThrowaway(engine, what, { Image: id, Cmd: ['true'], Labels: labels }, (container) =>
      call(what, readContainerFile(container, path)),
    );
  });
}
