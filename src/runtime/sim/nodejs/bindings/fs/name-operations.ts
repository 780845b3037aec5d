// The functions of the `fs` and `fs_dir` bindings that list and change names.

import { posix } from 'node:path';
import { FileFailure, fail, fromRaw, toRaw } from '../../../files/calls.ts';
import type { Router } from './router.ts';
import { isDirectory } from './status-operations.ts';
import {
  attempt,
  encodeName,
  immediately,
  type Operation,
  type Path,
  reported,
  type StepRunner,
  type Steps,
} from './steps.ts';

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789';

export function nameOperations(router: Router, random: () => number): Record<string, Operation> {
  const { call } = router;
  const at = (path: Path): string => router.path(path);
  return {
    rename: (from, to) => reported('rename', call('rename', at(from), at(to)), from, to),
    link: (from, to) => reported('link', call('link', at(from), at(to)), from, to),
    symlink: (target, path) =>
      reported('symlink', call('symlink', at(path), toRaw(target)), target, path),
    unlink: (path) => reported('unlink', call('unlink', at(path)), path),
    rmdir: (path) => reported('rmdir', call('rmdir', at(path)), path),
    mkdir: (path, mode, isRecursive) =>
      reported<unknown>(
        'mkdir',
        isRecursive
          ? makeAll(router, at(path), masked(mode))
          : call('mkdir', at(path), masked(mode)),
        path,
      ),
    *mkdtemp(prefix, encoding) {
      const template = fromRaw(`${toRaw(prefix)}XXXXXX`);
      return encodeName(
        yield* reported('mkdtemp', makeUnique(router, toRaw(prefix), random), template),
        encoding,
      );
    },
    *readlink(path, encoding) {
      return encodeName(yield* reported('readlink', call('readlink', at(path)), path), encoding);
    },
    *realpath(path, encoding) {
      return encodeName(yield* reported('realpath', call('realpath', at(path)), path), encoding);
    },
    *readdir(path, encoding, hasTypes) {
      const entries = yield* reported('scandir', call('list', at(path)), path);
      const names = entries.map(([name]) => encodeName(name, encoding));
      return hasTypes ? [names, entries.map(([, type]) => type)] : names;
    },
  };
}

/** A handle lists the entries that existed when it was opened. */
export function directoryOperations(router: Router, runner: StepRunner): Record<string, Operation> {
  function* opendir(path: Path): Steps<object> {
    const entries = yield* reported('opendir', router.call('list', router.path(path)), path);
    return {
      read: runner.expose((encoding, count) => {
        const next = entries
          .splice(0, count)
          .flatMap(([name, type]) => [encodeName(name, encoding), type]);
        return immediately(next.length === 0 ? null : next);
      }),
      close: runner.expose(() => immediately(undefined)),
    };
  }
  return { opendir, opendirSync: opendir };
}

function masked(mode: number): number {
  return mode & ~process.umask();
}

/** Returns the first directory that it created. */
function* makeAll(router: Router, path: string, mode: number): Steps<string | undefined> {
  let first: string | undefined;
  let failure = yield* attempt(router.call('mkdir', path, mode));
  if (failure instanceof FileFailure && failure.code === 'ENOENT' && path !== '') {
    first = yield* makeAll(router, posix.dirname(path), mode);
    failure = yield* attempt(router.call('mkdir', path, mode));
  }
  if (!(failure instanceof FileFailure)) return first ?? fromRaw(path).toString();
  if (failure.code !== 'EEXIST') throw failure;
  return isDirectory(yield* router.call('stat', path, true)) ? first : fail('EEXIST');
}

function* makeUnique(router: Router, prefix: string, random: () => number): Steps<string> {
  for (;;) {
    const path =
      prefix + Array.from({ length: 6 }, () => LETTERS[random() % LETTERS.length]).join('');
    const failure = yield* attempt(router.call('mkdir', router.path(fromRaw(path)), 0o700));
    if (!(failure instanceof FileFailure)) return path;
    if (failure.code !== 'EEXIST') throw failure;
  }
}
