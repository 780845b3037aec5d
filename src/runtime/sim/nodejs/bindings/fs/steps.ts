// A function of the `fs` binding is written once, as a generator of system calls. It then runs
// blocking, with a callback or with a promise.

import {
  type FileCall,
  type FileCalls,
  FileFailure,
  type FileResult,
  fromRaw,
  type User,
} from '../../../files/calls.ts';
import type { FileView } from '../../../files/types.ts';
import type { FileCommand, FileEvent } from '../../file-device.ts';
import { binding, type Internal, load } from '../internals.ts';
import type { DevicePort, Kernel } from '../kernel.ts';
import { threadPoolOf } from '../thread-pool.ts';

/** Yields the calls that go to the simulator. */
export type Steps<T = void> = Generator<FileCall, T, FileResult>;
export type Operation = (...args: Internal[]) => Steps<unknown>;
export type Path = string | Uint8Array;

/** Makes one system call. */
export type Call = <Name extends keyof FileCalls>(
  name: Name,
  ...args: Parameters<FileCalls[Name]>
) => Steps<ReturnType<FileCalls[Name]>>;

/** Most jobs take the same time, because real concurrent calls usually keep their order. */
const REGULAR_NS = 50_000;
const IRREGULAR_ONE_IN = 8;

export class StepRunner {
  readonly #kernel: Kernel;
  readonly #port: DevicePort<FileView, FileCommand>;
  readonly #waiting = new Map<number, (result: FileResult) => void>();
  readonly #fs = binding('fs');
  readonly #hooks = load('async_hooks');
  #lastId = 0;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
    this.#port = kernel.device('files', ({ id, result }: FileEvent) => {
      const resume = this.#waiting.get(id);
      this.#waiting.delete(id);
      kernel.keepAlive(this, this.#waiting.size > 0);
      resume?.(result);
    });
  }

  get view(): FileView {
    return this.#port.settings;
  }

  /** Returns a function with the three calling conventions of the binding. */
  expose(operation: Operation): (...args: Internal[]) => unknown {
    const { FSReqCallback, kUsePromises } = this.#fs;
    return (...args) => {
      const steps = operation(...args);
      const request = args.find((one) => one === kUsePromises || one instanceof FSReqCallback);
      if (request === undefined) return this.block(steps);
      if (request === kUsePromises) return this.promise(steps);
      return this.start(
        steps,
        (value) =>
          value === undefined ? request.oncomplete(null) : request.oncomplete(null, value),
        (error) => request.oncomplete(error),
      );
    };
  }

  block<T>(steps: Steps<T>): T {
    let step = steps.next();
    while (!step.done)
      step = steps.next(this.#port.call({ call: step.value, user: currentUser() }));
    return step.value;
  }

  promise<T>(steps: Steps<T>): Promise<T> {
    return new Promise((resolve, reject) => this.start(steps, resolve, reject));
  }

  /** Runs all steps as one job of the thread pool. */
  start<T>(steps: Steps<T>, resolve: (value: T) => void, reject: (error: unknown) => void): void {
    /** Returns the next call, or a function that reports the outcome. */
    const advance = (result?: FileResult): FileCall | (() => void) => {
      try {
        const step = steps.next(result as FileResult);
        return step.done ? () => resolve(step.value) : step.value;
      } catch (error) {
        // Node.js reports invalid arguments synchronously.
        if (result === undefined && (error instanceof TypeError || error instanceof RangeError))
          throw error;
        return () => reject(error);
      }
    };
    const first = advance();
    threadPoolOf(this.#kernel).acquire(0, (sampledNs, release) => {
      const isIrregular = this.#kernel.random('file jobs')() % IRREGULAR_ONE_IN === 0;
      const durationNs = isIrregular ? sampledNs : REGULAR_NS;
      const proceed = (next: typeof first, delayNs = 0): void => {
        if (typeof next === 'function') {
          release();
          next();
        } else this.#send(next, delayNs, (result) => proceed(advance(result)));
      };
      if (typeof first === 'function') this.#kernel.later(durationNs, () => proceed(first));
      else proceed(first, durationNs);
    });
  }

  #send(call: FileCall, delayNs: number, resume: (result: FileResult) => void): void {
    const id = ++this.#lastId;
    const resource = new this.#hooks.AsyncResource('FSREQCALLBACK', { requireManualDestroy: true });
    this.#waiting.set(id, (result) => {
      resource.runInAsyncScope(resume, undefined, result);
      resource.emitDestroy();
    });
    this.#kernel.keepAlive(this, true);
    this.#port.send({ call, user: currentUser(), id, delayNs });
  }
}

function currentUser(): User {
  return { uid: process.geteuid?.() ?? 0, gid: process.getegid?.() ?? 0 };
}

/** Gives a failure the message and the properties of Node's error. */
export function* reported<T>(syscall: string, steps: Steps<T>, path?: Path, dest?: Path): Steps<T> {
  try {
    return yield* steps;
  } catch (error) {
    if (!(error instanceof FileFailure)) throw error;
    const { code } = error;
    const errno = binding('uv')[`UV_${code}`];
    const [, description] = load('internal/errors').uvErrmapGet(errno);
    const paths = Object.entries({ path, dest }).flatMap(([key, one]) =>
      one === undefined ? [] : [[key, Buffer.from(one).toString()]],
    );
    const shown = paths.map(([, one]) => ` '${one}'`).join(' ->');
    const message = `${code}: ${description}, ${syscall}${shown}`;
    throw Object.assign(new Error(message), { errno, code, syscall }, Object.fromEntries(paths));
  }
}

/** Returns a failure instead of throwing it. */
export function* attempt<T>(steps: Steps<T>): Steps<T | FileFailure> {
  try {
    return yield* steps;
  } catch (error) {
    if (error instanceof FileFailure) return error;
    throw error;
  }
}

/** An operation that needs no system call. */
// biome-ignore lint/correctness/useYield: it has no steps.
export function* immediately<T>(value: T): Steps<T> {
  return value;
}

export function encodeName(
  raw: string,
  encoding?: BufferEncoding | 'buffer' | null,
): string | Buffer {
  return encoding === 'buffer' ? fromRaw(raw) : fromRaw(raw).toString(encoding || 'utf8');
}
