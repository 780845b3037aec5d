// Recognises the processes that are Node.js programs, and finds their files on this machine.

import { realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { isFile, packageRootOf } from '../../../base/node-package.ts';
import type { ServerProcess, ServerSource } from '../../implementation.ts';
import {
  cannotSimulate,
  checkNodeOptions,
  isNode,
  mainModuleCandidates,
  splitNodeArguments,
} from './recognize/command-line.ts';
import { commandInContainer } from './recognize/container-command.ts';
import { plainImage, readDockerfile } from './recognize/dockerfile.ts';
import type { NodeCommand } from './types.ts';

/** From the source that names the program most directly to the one that does so least. */
const PREFERENCE = ['node', 'command', 'build', 'image'] as const;

/**
 * Null if the process is not a Node.js program. Throws an `InputError` if it is one, but the
 * simulator would not run the same code as the other runtimes.
 */
export function nodeCommandOf(process: ServerProcess): NodeCommand | null {
  const sources = PREFERENCE.flatMap((kind) => process.sources.filter((one) => one.kind === kind));
  for (const source of sources) {
    const command = commandOf(source, process);
    if (command === null) continue;
    checkNodeOptions(command.env);
    return command;
  }
  return null;
}

function commandOf(source: ServerSource, process: ServerProcess): NodeCommand | null {
  const { args, env } = process;
  switch (source.kind) {
    case 'node':
      return { file: source.file, args, env, cwd: packageRootOf(source.file) };
    case 'command':
      return isNode(source.path) ? localCommand(process) : null;
    case 'build':
      return commandInContainer(readDockerfile(source), process);
    case 'image': {
      const entrypoint = source.program === undefined ? [] : [source.program];
      return commandInContainer({ ...plainImage(source.name), entrypoint }, process);
    }
    case 'debian':
      return null;
  }
}

/** As in the process runtime, a command starts in the current directory. */
function localCommand(process: ServerProcess): NodeCommand {
  const { script, args, env } = splitNodeArguments(process.args, process.env);
  const file = mainModuleCandidates(resolve(script)).find(isFile);
  if (file === undefined) throw cannotSimulate(`there is no file ${script}`, 'correct the path');
  return { file: realpathSync(file), args, env, cwd: resolve() };
}
