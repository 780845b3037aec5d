// Lets the Antithesis SDK load. It imports the native add-on koffi only to look for the library of
// the Antithesis platform, and writes to a local file if that fails.

import { type Internal, load } from './internals.ts';

const SDK_FILE = /\/antithesis-sdk[^/]*\//;

const koffi = {
  load(path: string): never {
    throw new Error(`${path} cannot be loaded in a simulation`);
  },
};

export function supportAntithesisSdk(): void {
  const Module = load('module');
  const original = Module._load;
  Module._load = (request: string, parent: Internal, ...rest: unknown[]): unknown =>
    request === 'koffi' && SDK_FILE.test(parent?.filename ?? '')
      ? koffi
      : original.call(Module, request, parent, ...rest);
}
