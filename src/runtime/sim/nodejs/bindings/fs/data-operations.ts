// The functions of the `fs` binding that open, read and write files.

import { constants } from 'node:fs';
import { FileFailure, fail } from '../../../files/calls.ts';
import type { Router } from './router.ts';
import {
  attempt,
  type Operation,
  type Path,
  reported,
  type StepRunner,
  type Steps,
} from './steps.ts';

const { COPYFILE_EXCL, COPYFILE_FICLONE_FORCE, O_CREAT, O_EXCL, O_RDONLY, O_TRUNC, O_WRONLY } =
  constants;
const CHUNK_BYTES = 256 * 1024;

export function dataOperations(router: Router, runner: StepRunner): Record<string, Operation> {
  const { call } = router;
  return {
    open: (path, flags, mode) => open(router, path, flags, mode),
    close: (fd) => close(router, fd),
    *openFileHandle(path, flags, mode) {
      return fileHandleOf(router, runner, yield* open(router, path, flags, mode));
    },
    read: (fd, view, offset, length, position) =>
      read(router, fd, [slice(view, offset, length)], position),
    readBuffers: (fd, views: ArrayBufferView[], position) =>
      read(
        router,
        fd,
        views.map((view) => slice(view)),
        position,
      ),
    *readFileUtf8(file, flags) {
      return (yield* readFile(router, file, flags)).toString();
    },
    writeBuffer: (fd, view, offset, length, position) =>
      write(router, fd, slice(view, offset, length), position),
    writeBuffers: (fd, views: ArrayBufferView[], position) =>
      write(router, fd, Buffer.concat(views.map((view) => slice(view))), position),
    writeString: (fd, text, position, encoding) =>
      write(
        router,
        fd,
        Buffer.from(text, Buffer.isEncoding(encoding) ? encoding : 'utf8'),
        position,
      ),
    writeFileUtf8: (file, text, flags, mode) =>
      writeFile(router, file, Buffer.from(text), flags, mode),
    ftruncate: (fd, size) => reported('ftruncate', call('truncate', router.fd(fd), size)),
    fsync: (fd) => reported('fsync', call('sync', router.fd(fd))),
    fdatasync: (fd) => reported('fdatasync', call('sync', router.fd(fd), true)),
    copyFile: (from, to, mode) => reported('copyfile', copy(router, from, to, mode), from, to),
  };
}

/** The native half of a `FileHandle`. */
export function fileHandleOf(router: Router, runner: StepRunner, fd: number): object {
  return {
    fd,
    close: () => runner.promise(close(router, fd)),
    closeSync: () => runner.block(close(router, fd)),
    getAsyncId: () => fd,
  };
}

export function readFile(router: Router, file: Path | number, flags: number): Steps<Buffer> {
  return using(router, file, flags, 0o666, (fd) => reported('read', readAll(router, fd)));
}

export function* writeFile(
  router: Router,
  file: Path | number,
  data: ArrayBufferView,
  flags: number,
  mode: number,
): Steps {
  yield* using(router, file, flags, mode, (fd) => write(router, fd, slice(data), -1));
}

function open(router: Router, path: Path, flags: number, mode: number): Steps<number> {
  return reported('open', router.open(path, flags, mode), path);
}

function close(router: Router, fd: number): Steps {
  return reported('close', router.close(router.fd(fd)));
}

function* using<T>(
  router: Router,
  file: Path | number,
  flags: number,
  mode: number,
  use: (fd: number) => Steps<T>,
): Steps<T> {
  if (typeof file === 'number') return yield* use(file);
  const fd = yield* open(router, file, flags, mode);
  try {
    return yield* use(fd);
  } finally {
    yield* close(router, fd);
  }
}

function* read(router: Router, fd: number, parts: Uint8Array[], position: unknown): Steps<number> {
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  const bytes = yield* reported(
    'read',
    router.call('read', router.fd(fd), length, offsetOf(position)),
  );
  let start = 0;
  for (const part of parts) {
    part.set(bytes.subarray(start, start + part.length));
    start += part.length;
  }
  return bytes.length;
}

function* readAll({ call }: Router, fd: number): Steps<Buffer> {
  const chunks: Uint8Array[] = [];
  do chunks.push(yield* call('read', fd, CHUNK_BYTES, -1));
  while (chunks.at(-1)?.length === CHUNK_BYTES);
  return Buffer.concat(chunks);
}

function* write(router: Router, fd: number, bytes: Uint8Array, position: unknown): Steps<number> {
  yield* reported(
    'write',
    router.call('write', router.fd(fd), new Uint8Array(bytes), offsetOf(position)),
  );
  return bytes.length;
}

function* copy(router: Router, from: Path, to: Path, options: number): Steps {
  const { call } = router;
  if (options & COPYFILE_FICLONE_FORCE) fail('ENOTSUP');
  const source = yield* router.open(from, O_RDONLY, 0);
  let target: number | undefined;
  try {
    const { device, inode, mode } = yield* call('stat', source, true);
    const old = yield* attempt(call('stat', router.path(to), true));
    const isSame = !(old instanceof FileFailure) && old.device === device && old.inode === inode;
    const flags = (options & COPYFILE_EXCL ? O_EXCL : 0) | (isSame ? 0 : O_TRUNC);
    target = yield* router.open(to, O_WRONLY | O_CREAT | flags, mode);
    if (isSame) return;
    yield* call('setAttributes', target, true, { mode });
    yield* call('write', target, new Uint8Array(yield* readAll(router, source)), -1);
  } catch (error) {
    // libuv removes an incomplete copy.
    if (target !== undefined) yield* attempt(call('unlink', router.path(to)));
    throw error;
  } finally {
    yield* router.close(source);
    if (target !== undefined) yield* router.close(target);
  }
}

function slice(view: ArrayBufferView, offset?: number | null, length?: number | null): Uint8Array {
  const start = offset ?? 0;
  return new Uint8Array(view.buffer, view.byteOffset + start, length ?? view.byteLength - start);
}

function offsetOf(position: unknown): number {
  return typeof position === 'bigint' || Number.isSafeInteger(position) ? Number(position) : -1;
}
