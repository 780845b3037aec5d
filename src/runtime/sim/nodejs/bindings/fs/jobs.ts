// The classes with which newer releases of Node.js read, write or copy whole files in one job of
// the thread pool. Here a job makes the same system calls as in older releases, one at a time.

import { evaluateCopy } from '../determinism/patching.ts';
import { binding, type Internal, load, replace, replaceIfPresent } from '../internals.ts';
import { readFile, writeFile } from './data-operations.ts';
import type { Router } from './router.ts';
import type { Path, StepRunner, Steps } from './steps.ts';
import { type CopyFlags, copyOptions } from './tree-functions.ts';

/** In place of the descriptor from which Node.js would read the rest of a large file. */
const NOTHING_LEFT = -1;

type Done = (error: unknown, ...results: unknown[]) => void;

export function installJobs(router: Router, runner: StepRunner): void {
  const native = binding('fs');
  const { cp } = load('fs');
  const start = <T>(steps: Steps<T>, done: Done, results: (value: T) => unknown[]): void =>
    runner.start(steps, (value) => done(null, ...results(value)), done);
  replaceIfPresent(native, {
    ReadFileJob: defineJob((done, path: Path, flags: number) =>
      start(readFile(router, path, flags), done, (bytes) => [bytes, NOTHING_LEFT]),
    ),
    WriteFileJob: defineJob(
      (done, path: Path, flags: number, mode: number, data: ArrayBufferView) =>
        start(writeFile(router, path, data, flags, mode), done, () => []),
    ),
    CpDirJob: defineJob((done, from: Path, to: Path, ...flags: CopyFlags) =>
      cp(String(from), String(to), copyOptions(flags), done),
    ),
  });
  if (!('ReadFileJob' in native || 'WriteFileJob' in native)) return;
  // `fs` captured the native classes when the thread started.
  const copy = evaluateCopy('fs');
  replace(load('fs'), { readFile: copy.readFile, writeFile: copy.writeFile });
}

function defineJob<Args extends Internal[]>(start: (done: Done, ...args: Args) => void): unknown {
  return class {
    declare ondone: Done;
    readonly #args: Args;

    constructor(...args: Args) {
      this.#args = args;
    }

    run(): void {
      start((...outcome) => this.ondone(...outcome), ...this.#args);
    }
  };
}
