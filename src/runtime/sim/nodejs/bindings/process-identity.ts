// Makes a worker look like the main thread of a process of its own.

import type { KernelParts } from './create-kernel.ts';
import { load, replace } from './internals.ts';
import type { Kernel } from './kernel.ts';

/** Also the owner of all simulated files. */
const USER_ID = 1_000;

export function installIdentity(kernel: Kernel, { boot, directory }: KernelParts): void {
  const { file, args, env } = boot.command;
  const { parseFileMode, validateString } = load('internal/validators');
  let mask = 0o022;
  Object.assign(process.env, env);
  const values = {
    argv: [process.execPath, file, ...args],
    execArgv: [],
    title: 'node',
    pid: 10_000 + (kernel.random('pid')() % 90_000),
    ppid: 1,
    getuid: () => USER_ID,
    geteuid: () => USER_ID,
    getgid: () => USER_ID,
    getegid: () => USER_ID,
    getgroups: () => [USER_ID],
    cwd: () => directory.current,
    chdir(path: string) {
      validateString(path, 'directory');
      directory.current = resolveDirectory(path);
    },
    umask(next?: number | string) {
      const previous = mask;
      if (next !== undefined) mask = parseFileMode(next, 'mask') & 0o777;
      return previous;
    },
  };
  // Some are native accessors of the real process.
  for (const name of Object.keys(values)) Reflect.deleteProperty(process, name);
  Object.assign(process, values);
  replace(load('worker_threads'), {
    isMainThread: true,
    threadId: 0,
    parentPort: null,
    workerData: null,
    resourceLimits: {},
  });
}

function resolveDirectory(path: string): string {
  const fs = load('fs');
  if (fs.statSync(path).isDirectory()) return fs.realpathSync(path);
  const error = new Error(`ENOTDIR: not a directory, chdir '${path}'`);
  throw Object.assign(error, { code: 'ENOTDIR', syscall: 'chdir', path });
}
