// Recognises the processes that are Node.js programs, and finds their files on this machine.

import { realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { isFile, packageRootOf } from '../../../base/node-package.ts';
import type { ImageOutcome, ImageRequest } from '../../deployment/image-files.ts';
import type { ServerProcess, ServerSource } from '../../implementation.ts';
import {
  cannotSimulate,
  checkNodeOptions,
  isNode,
  mainModuleCandidates,
  splitNodeArguments,
} from './recognize/command-line.ts';
import { commandsInContainer, mountedFiles, startWords } from './recognize/container-command.ts';
import {
  buildFilesOf,
  filesOf,
  type LocalBuild,
  type StageFiles,
} from './recognize/container-files.ts';
import { decisions, imageKey } from './recognize/decisions.ts';
import { plainImage, readDockerfile } from './recognize/dockerfile.ts';
import { commandsInImage } from './recognize/extracted-image.ts';
import { mentionsNode } from './recognize/start-command.ts';
import type { NodeCommand } from './types.ts';

export interface Recognized {
  /** Each program starts when the previous one has exited with code 0. */
  readonly commands: readonly NodeCommand[];
  /** The builds whose local output the programs use. */
  readonly builds: readonly LocalBuild[];
  /** Absent for a plain project. */
  readonly origin?: 'the image' | 'the local build';
}

/** From the source that names the program most directly to the one that does so least. */
const PREFERENCE = ['node', 'command', 'build', 'image'] as const;

/**
 * Null if the process is not a Node.js program. Throws an `InputError` if it is one, but the
 * simulator would not run the same code as the other runtimes.
 */
export function recognize(
  process: ServerProcess,
  image: ImageOutcome | null = decisions().images.get(imageKey(process)) ?? null,
): Recognized | null {
  if (image !== null && 'root' in image) {
    return { commands: commandsInImage(image, process), builds: [], origin: 'the image' };
  }
  const sources = PREFERENCE.flatMap((kind) => process.sources.filter((one) => one.kind === kind));
  for (const source of sources) {
    const recognized = recognizeSource(source, process);
    if (recognized !== null) return recognized;
  }
  return null;
}

/** The last program of a process, which is usually its only one. */
export function nodeCommandOf(process: ServerProcess): NodeCommand | null {
  return recognize(process)?.commands.at(-1) ?? null;
}

function recognizeSource(source: ServerSource, process: ServerProcess): Recognized | null {
  const { args, env } = process;
  switch (source.kind) {
    case 'node':
      checkNodeOptions(env);
      return {
        commands: [{ file: source.file, args, env, cwd: packageRootOf(source.file) }],
        builds: [],
      };
    case 'command':
      return isNode(source.path) ? { commands: [localCommand(process)], builds: [] } : null;
    case 'build':
    case 'image':
      return recognizeContainer(source, process);
    case 'debian':
      return null;
  }
}

function recognizeContainer(
  source: ImageRequest['source'],
  process: ServerProcess,
): Recognized | null {
  const image = source.kind === 'build' ? readDockerfile(source) : plainImage(source.name);
  if (source.kind === 'image' && source.program !== undefined) image.entrypoint = [source.program];
  if (!image.isNodeImage && !mentionsNode(startWords(image, process))) return null;
  const covered = mountedFiles(process).map(({ target }) => target);
  const files: StageFiles =
    source.kind === 'build'
      ? filesOf(image.steps, buildFilesOf(source.dockerfile, source.context), covered)
      : { placements: [], createdDirectories: [] };
  const commands = commandsInContainer(image, files, process);
  const builds = files.placements.flatMap(({ build }) => build ?? []);
  return { commands, builds, ...(builds.length > 0 && { origin: 'the local build' }) };
}

/** As in the process runtime, a command starts in the current directory. */
function localCommand(process: ServerProcess): NodeCommand {
  const { script, args, env } = splitNodeArguments(process.args, process.env);
  const file = mainModuleCandidates(resolve(script)).find(isFile);
  if (file === undefined) throw cannotSimulate(`there is no file ${script}`, 'correct the path');
  return { file: realpathSync(file), args, env, cwd: resolve() };
}
