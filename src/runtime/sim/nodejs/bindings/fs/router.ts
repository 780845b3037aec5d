// Sends each system call to the simulated disk or, if it reads an unchanged file, to the host.

import { constants } from 'node:fs';
import {
  type FileCall,
  type FileResult,
  type FileStatus,
  fail,
  fromRaw,
  perform,
  toRaw,
} from '../../../files/calls.ts';
import type { FileView } from '../../../files/types.ts';
import { type Internal, load } from '../internals.ts';
import type { Kernel } from '../kernel.ts';
import { HostFiles, refuseWrite, WRITE_FLAGS } from './host-files.ts';
import { Originals } from './originals.ts';
import type { Call, Path, Steps } from './steps.ts';

/** Above all real descriptors, so that native code cannot mistake one for a file of the host. */
const FIRST_FD = 1_000_000;
/** Other files may be data, which can change while it is open, and which faults must reach. */
const CODE = /\/node_modules(\/|$)|\/package\.json$|\.([cm]?[jt]sx?|map|node|wasm)$/;

export class Router {
  readonly call = ((...call: FileCall) => this.#call(call)) as unknown as Call;
  readonly #kernel: Kernel;
  readonly #host: HostFiles;
  readonly #originals: Originals;
  readonly #simulated = new Set<number>();
  /** The path of each descriptor in use. */
  readonly #used = new Map<number, string>();
  readonly #validateInt32 = load('internal/validators').validateInt32;

  constructor(kernel: Kernel, native: Internal, view: FileView) {
    this.#kernel = kernel;
    this.#host = new HostFiles(kernel, native);
    this.#originals = new Originals(view, (local) => native.existsSync(fromRaw(local)));
  }

  /** Converts a path of the program to that of a system call. */
  path(path: Path): string {
    const raw = toRaw(path);
    return raw === '' || raw.startsWith('/') ? raw : `${toRaw(this.#kernel.cwd())}/${raw}`;
  }

  /** See `Originals.toLocal`. */
  toLocal(path: string): string {
    return fromRaw(this.#originals.toLocal(toRaw(path))).toString();
  }

  fd(fd: number): number {
    this.#validateInt32(fd, 'fd', 0);
    return fd;
  }

  /** Whether the original binding may read this path as it is. */
  isOrdinary(path: unknown): boolean {
    if (typeof path !== 'string' || !path.startsWith('/')) return false;
    const raw = toRaw(path);
    return this.#originals.find(raw)?.local === raw;
  }

  *open(path: Path, flags: number, mode: number): Steps<number> {
    let fd = FIRST_FD;
    while (this.#used.has(fd)) fd++;
    this.#used.set(fd, this.path(path));
    try {
      yield* this.call('open', this.path(path), flags, mode & ~process.umask(), fd);
      return fd;
    } catch (error) {
      this.#used.delete(fd);
      throw error;
    }
  }

  *close(fd: number): Steps {
    yield* this.call('close', fd);
    this.#simulated.delete(fd);
    this.#used.delete(fd);
  }

  *#call(call: FileCall): Steps<unknown> {
    const [name, target] = call;
    const isPair = name === 'rename' || name === 'link';
    if (target === '' || (isPair && call[2] === '')) fail('ENOENT');
    if (typeof target === 'number' && !this.#simulated.has(target)) {
      const path = name === 'setAttributes' ? this.#used.get(target) : undefined;
      if (path !== undefined) return yield* this.#call(withPath(call, path));
      return unwrap(perform(this.#host, call));
    }
    const direct = typeof target === 'string' ? this.#tryHost(call, target) : undefined;
    if (direct !== undefined) return unwrap(direct);
    const result = yield call;
    if ('code' in result && result.outside !== undefined) {
      if (isPair || result.code === 'EROFS') throw refuseWrite(this.#kernel, result.outside);
      return unwrap(perform(this.#host, withPath(call, result.outside)));
    }
    if (call[0] === 'open' && 'value' in result) this.#simulated.add(call[4]);
    return unwrap(result);
  }

  /** Undefined if the call needs the simulator. */
  #tryHost(call: FileCall, path: string): FileResult | undefined {
    const [name] = call;
    if (this.#originals.isHostState(path)) return perform(this.#host, call);
    if (!onlyReads(call)) return undefined;
    if (name !== 'list' && name !== 'open' && this.#originals.isAncestor(path))
      return perform(this.#host, call);
    const original = this.#originals.find(path);
    if (original === undefined || (name === 'realpath' && original.local !== path))
      return undefined;
    const isDirect = original.isConstant || CODE.test(path);
    if (!isDirect && name !== 'stat') return undefined;
    const result = perform(this.#host, withPath(call, original.local));
    // The module loaders check each directory for a symbolic link.
    return isDirect || isDirectoryStatus(result) ? result : undefined;
  }
}

function onlyReads(call: FileCall): boolean {
  if (call[0] === 'open') return !(call[2] & WRITE_FLAGS);
  return ['stat', 'list', 'realpath', 'readlink'].includes(call[0]);
}

function isDirectoryStatus(result: FileResult): boolean {
  return (
    'value' in result &&
    ((result.value as FileStatus).mode & constants.S_IFMT) === constants.S_IFDIR
  );
}

function withPath([name, , ...rest]: FileCall, path: string): FileCall {
  return [name, path, ...rest] as FileCall;
}

function unwrap(result: FileResult): unknown {
  return 'value' in result ? result.value : fail(result.code);
}
