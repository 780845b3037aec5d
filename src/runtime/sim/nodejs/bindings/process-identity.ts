// Makes a worker look like the main thread of a process of its own.

import { type Account, idOf } from '../accounts.ts';
import type { KernelParts } from './create-kernel.ts';
import { load, replace } from './internals.ts';

export function installIdentity({ boot, directory }: KernelParts): void {
  const { file, args, env } = boot.command;
  const { parseFileMode, validateString } = load('internal/validators');
  let mask = 0o022;
  Object.assign(process.env, env);
  const values = {
    argv: [process.execPath, file, ...args],
    execArgv: [],
    title: 'node',
    pid: boot.identity.pid,
    ppid: boot.identity.parents.at(-1)?.pid ?? 0,
    ...credentialFunctions(boot.identity.account),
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

/** A server that starts as root may change its user. */
function credentialFunctions({ uid, gid }: Account): object {
  const real = { uid, gid };
  const effective = { uid, gid };
  let groups = [gid];
  const permit = (syscall: string, isOwnId = false): void => {
    if (effective.uid === 0 || isOwnId) return;
    throw Object.assign(new Error('EPERM, Operation not permitted'), { code: 'EPERM', syscall });
  };
  const setter =
    (kind: 'uid' | 'gid', isPermanent: boolean) =>
    (name: string | number): void => {
      const id = idOf(name);
      permit(`set${isPermanent ? '' : 'e'}${kind}`, id === real[kind]);
      effective[kind] = id;
      if (isPermanent) real[kind] = id;
    };
  const setgroups = (names: readonly (string | number)[]): void => {
    permit('setgroups');
    groups = names.map(idOf);
  };
  return {
    getuid: () => real.uid,
    getgid: () => real.gid,
    geteuid: () => effective.uid,
    getegid: () => effective.gid,
    getgroups: () => [...new Set([...groups, effective.gid])],
    setuid: setter('uid', true),
    setgid: setter('gid', true),
    seteuid: setter('uid', false),
    setegid: setter('gid', false),
    setgroups,
    initgroups: (_user: unknown, group: string | number) => setgroups([group]),
  };
}

function resolveDirectory(path: string): string {
  const fs = load('fs');
  if (fs.statSync(path).isDirectory()) return fs.realpathSync(path);
  const error = new Error(`ENOTDIR: not a directory, chdir '${path}'`);
  throw Object.assign(error, { code: 'ENOTDIR', syscall: 'chdir', path });
}
