// Runs a `nodeProgram` in the base image. Its package and dependencies are mounted read-only at
// their own paths, so that modules and symbolic links resolve as they do on this machine.

import { realpathSync } from 'node:fs';
import { sep } from 'node:path';
import { packageDirectories, packageRootOf } from '../../../base/node-package.ts';
import type { ServerMount, ServerProcess } from '../../implementation.ts';

export function inBaseImage(process: ServerProcess, file: string): ServerProcess {
  // A stub brings its own copy of its program.
  if (process.container !== undefined) return process;
  const root = packageRootOf(file);
  return {
    ...process,
    container: {
      entrypoint: ['node', containerPath(file)],
      workingDir: containerPath(root),
      mounts: mountsFor(root),
      // As process 1, Node.js would ignore SIGTERM.
      hasInit: true,
      capAdd: [],
      capDrop: [],
      ulimits: [],
      tmpfs: {},
    },
  };
}

export function mountsFor(root: string): readonly ServerMount[] {
  return packageDirectories(root).map((path) => ({
    target: containerPath(path),
    path: realpathSync(path),
    isReadOnly: true,
  }));
}

/** `C:\app` becomes `/C/app`. */
function containerPath(path: string): string {
  return path.replace(/^(\w):/, '/$1').replaceAll(sep, '/');
}
