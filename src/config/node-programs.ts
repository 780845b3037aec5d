// Finds the files that `nodeProgram` names, relative to the config file.

import { realpathSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { InputError } from '../base/errors.ts';
import { isFile } from '../base/node-package.ts';
import type { ServerNode, ServerSource } from '../runtime/implementation.ts';
import { type FoundFile, folderOf, placeOfPath } from './place-in.ts';

export const PROGRAM_HINT = 'name the JavaScript file to start, relative to the config file';

/** Makes the paths of a node's programs absolute. Throws an `InputError` that names the line. */
export function withProgramPaths(config: FoundFile, system: string, node: ServerNode): ServerNode {
  const locate = (source: ServerSource): ServerSource => {
    if (source.kind !== 'node') return source;
    const path = resolve(folderOf(config), source.file);
    if (isFile(path)) return { kind: 'node', file: realpathSync(path) };
    const place = placeOfPath(config, [system, 'run', basename(path)]);
    const message = `${place}: ${system}: nodeProgram: there is no file ${source.file}`;
    throw new InputError({ message, hint: PROGRAM_HINT });
  };
  const processes = node.processes.map((each) => ({ ...each, sources: each.sources.map(locate) }));
  return { ...node, processes };
}
