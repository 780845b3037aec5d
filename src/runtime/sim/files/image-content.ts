// Infers files and directories of an image that is not built.

import { lstatSync, readdirSync } from 'node:fs';
import { posix } from 'node:path';
import type { Mount } from '../../deployment/volumes.ts';
import type { ServerProcess, ServerSource } from '../../implementation.ts';
import { ImageNeeded } from '../nodejs/recognize/command-line.ts';
import { buildFilesOf, filesOf, type Placement } from '../nodejs/recognize/container-files.ts';
import { readDockerfile } from '../nodejs/recognize/dockerfile.ts';
import type { NodeCommand } from '../nodejs/types.ts';
import { isWithin } from './calls.ts';
import { contentAt } from './paths.ts';
import type { PathPair } from './types.ts';

type Build = Extract<ServerSource, { kind: 'build' }>;

/** The user's home directory, and the paths of `RUN mkdir`. */
export function imageDirectories(process: ServerProcess, { container }: NodeCommand): string[] {
  const [name] = /^(?!root\b)[a-z][\w-]*/.exec(process.user ?? container?.user ?? '') ?? [];
  const homes = name === undefined ? [] : [`/home/${name}`];
  return [...homes, ...(container?.createdDirectories ?? [])];
}

/** The files with which Docker fills a new volume at `path`. */
export function imageContent(
  { sources, container: settings }: ServerProcess,
  { container, file }: NodeCommand,
  mounts: readonly Mount[],
  path: string,
): readonly PathPair[] {
  if (settings?.mounts?.some(({ target, startsEmpty }) => startsEmpty && target === path))
    return [];
  const content = contentAt(container?.directories ?? [], path);
  // Only an extracted image provides the root directory.
  if (container?.directories.some((one) => one.path === '/')) return content;
  // The project's packages stand in for those that the image installs.
  if (path.endsWith('/node_modules') || content.some(({ local }) => isWithin(file, local)))
    return content;
  const build = sources.find((source) => source.kind === 'build');
  if (build !== undefined) return placementsOf(build).flatMap((one) => copiedTo(path, one));
  const isBound = mounts.some(({ volume }) => 'source' in volume && isWithin(file, volume.source));
  return isBound ? [] : content;
}

/** Leaves out the project's files that the image lacks, such as a developer's own database. */
function placementsOf(build: Build): readonly Placement[] {
  const context = buildFilesOf(build.dockerfile, build.context);
  const { steps } = readDockerfile(build);
  try {
    return filesOf(steps, context).placements.flatMap((placement) => {
      const { source, build: step } = placement;
      if (step === undefined || source === null) return placement;
      // Local files count as build output only if a later stage copies their directory by name.
      if (source === step.directory) return [];
      return context.isIgnored(source) ? placement : { ...placement, isIgnored: context.isIgnored };
    });
  } catch (error) {
    if (!(error instanceof ImageNeeded)) throw error;
    // A bind mount covers the program, so the simulator accepted steps that it cannot follow.
    const copies = steps.filter((step) => step.kind === 'copy' && step.stage === undefined);
    return filesOf(copies, context).placements;
  }
}

/** The files and empty directories that a placement puts below `volume`, relative to it. */
function copiedTo(volume: string, { target, source, isIgnored }: Placement): PathPair[] {
  const visit = ({ path, local }: PathPair): PathPair[] => {
    const stats = lstatSync(local, { throwIfNoEntry: false });
    const names = stats?.isDirectory() ? readdirSync(local).sort() : [];
    if (names.length === 0)
      return stats === undefined || isIgnored?.(local) ? [] : [{ path, local }];
    return names.flatMap((name) =>
      visit({ path: posix.join(path, name), local: `${local}/${name}` }),
    );
  };
  return source === null ? [] : contentAt([{ path: target, local: source }], volume).flatMap(visit);
}
