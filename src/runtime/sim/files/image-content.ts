// Infers files and directories of an image that is not built.

import { lstatSync, readdirSync } from 'node:fs';
import { dirname, posix } from 'node:path';
import picomatch from 'picomatch';
import { ignoredFiles } from '../../deployment/ignored-files.ts';
import type { Mount } from '../../deployment/volumes.ts';
import type { ServerProcess, ServerSource } from '../../implementation.ts';
import { readDockerfile } from '../nodejs/recognize/dockerfile.ts';
import type { NodeCommand } from '../nodejs/types.ts';
import { isWithin } from './calls.ts';
import { contentAt } from './paths.ts';
import type { PathPair } from './types.ts';

/** The user's home directory, and the paths of `RUN mkdir`. */
export function imageDirectories(process: ServerProcess, { container }: NodeCommand): string[] {
  const [name] = /^(?!root\b)[a-z][\w-]*/.exec(process.user ?? container?.user ?? '') ?? [];
  const homes = name === undefined ? [] : [`/home/${name}`];
  return [...homes, ...(container?.createdDirectories ?? [])];
}

/** The files with which Docker fills a new volume at `path`. */
export function imageContent(
  { sources }: ServerProcess,
  { container, file }: NodeCommand,
  mounts: readonly Mount[],
  path: string,
): readonly PathPair[] {
  const content = contentAt(container?.directories ?? [], path);
  // The project's packages stand in for those that the image installs.
  if (path.endsWith('/node_modules') || content.some(({ local }) => isWithin(file, local)))
    return content;
  const build = sources.find((source) => source.kind === 'build');
  if (build !== undefined) return content.flatMap((pair) => copiedBy(build, pair));
  const isBound = mounts.some(({ volume }) => 'source' in volume && isWithin(file, volume.source));
  return isBound ? [] : content;
}

/** Leaves out the project's files that the image lacks, such as a developer's own database. */
function copiedBy(build: Extract<ServerSource, { kind: 'build' }>, root: PathPair): PathPair[] {
  const context = build.context ?? dirname(build.dockerfile);
  if (!isWithin(root.local, context)) return [root];
  const isIgnored = ignoredFiles(context, build.dockerfile);
  const patterns = readDockerfile(build)
    .steps.flatMap((step) => (step.kind === 'copy' ? step.patterns : []))
    .map((pattern) => posix.join('.', pattern, '**'));
  const isCopied = picomatch(patterns, { dot: true });
  const visit = ({ path, local }: PathPair): PathPair[] => {
    const stats = lstatSync(local, { throwIfNoEntry: false });
    const names = stats?.isDirectory() ? readdirSync(local).sort() : [];
    if (names.length > 0)
      return names.flatMap((name) =>
        visit({ path: posix.join(path, name), local: `${local}/${name}` }),
      );
    const relative = posix.relative(context, local);
    return stats !== undefined && isCopied(`${relative}/_`) && !isIgnored(relative)
      ? [{ path, local }]
      : [];
  };
  return visit(root);
}
