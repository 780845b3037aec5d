// Sends each system call to the simulated disk or to the host's read-only files.

import { posix } from 'node:path';
import {
  type FileCall,
  type FileResult,
  fail,
  fromRaw,
  isWithin,
  perform,
  toRaw,
} from '../../../files/calls.ts';
import { type Internal, load } from '../internals.ts';
import type { Kernel } from '../kernel.ts';
import { HOST_STATE, HostFiles, refuseWrite } from './host-files.ts';
import type { Call, Path, Steps } from './steps.ts';

/** Above all real descriptors, so that native code cannot mistake one for a file of the host. */
const FIRST_FD = 1_000_000;
/** Holds the directories of `data()`, whether or not the host has one of this name. */
const DATA_PARENT = '/data';
const NOT_NORMAL = /\/\.{0,2}(\/|$)/;

export class Router {
  readonly call = ((...call: FileCall) => this.#call(call)) as unknown as Call;
  readonly #kernel: Kernel;
  readonly #host: HostFiles;
  readonly #roots: readonly string[];
  /** The directories above the roots that the host does not provide. */
  readonly #parents: string[] = [];
  readonly #simulated = new Set<number>();
  readonly #used = new Set<number>();
  readonly #validateInt32 = load('internal/validators').validateInt32;

  constructor(kernel: Kernel, native: Internal, roots: readonly string[]) {
    this.#kernel = kernel;
    this.#host = new HostFiles(kernel, native);
    this.#roots = roots.map(toRaw);
    for (const root of this.#roots) {
      for (let path = posix.dirname(root); path !== '/'; path = posix.dirname(path)) {
        if (path === DATA_PARENT || !native.existsSync(fromRaw(path))) this.#parents.push(path);
      }
    }
  }

  /** Converts a path of the program to that of a system call. */
  path(path: Path): string {
    const raw = toRaw(path);
    return raw === '' || raw.startsWith('/') ? raw : `${toRaw(this.#kernel.cwd())}/${raw}`;
  }

  fd(fd: number): number {
    this.#validateInt32(fd, 'fd', 0);
    return fd;
  }

  /** Whether the original binding may read this path as it is. */
  isOrdinary(path: unknown): boolean {
    if (typeof path !== 'string' || !path.startsWith('/')) return false;
    const normal = normalize(toRaw(path));
    return !HOST_STATE.test(normal) && !this.isSimulated(normal);
  }

  isSimulated(path: string): boolean {
    const normal = normalize(path);
    return this.#roots.some((root) => isWithin(normal, root)) || this.#parents.includes(normal);
  }

  *open(path: Path, flags: number, mode: number): Steps<number> {
    let fd = FIRST_FD;
    while (this.#used.has(fd)) fd++;
    this.#used.add(fd);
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
    const isSimulated =
      typeof target === 'number' ? this.#simulated.has(target) : this.isSimulated(target);
    if (!isSimulated) {
      if (isPair && this.isSimulated(call[2] as string)) fail('EXDEV');
      return unwrap(perform(this.#host, call));
    }
    const sent = call.map((one, at) =>
      at === 1 || (isPair && at === 2) ? this.#entered(one) : one,
    );
    const result = yield sent as FileCall;
    if ('code' in result && result.outside !== undefined) {
      if (isPair) throw refuseWrite(this.#kernel, result.outside);
      return unwrap(perform(this.#host, [name, result.outside, ...call.slice(2)] as FileCall));
    }
    if (call[0] === 'open' && 'value' in result) this.#simulated.add(call[4]);
    return unwrap(result);
  }

  /** The simulator cannot follow a path through the host's directories, such as `/app/../data`. */
  #entered(target: unknown): unknown {
    if (typeof target !== 'string' || this.#roots.some((root) => isWithin(target, root)))
      return target;
    return posix.normalize(target);
  }
}

function normalize(path: string): string {
  return NOT_NORMAL.test(path) ? posix.resolve('/', path) : path;
}

function unwrap(result: FileResult): unknown {
  return 'value' in result ? result.value : fail(result.code);
}
