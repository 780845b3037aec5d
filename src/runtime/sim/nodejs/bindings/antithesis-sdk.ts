// Lets the Antithesis SDK load. It imports the native add-on koffi only to look for the library of
// the Antithesis platform, and writes to a local file if that fails.

import { wrap } from './determinism/patching.ts';
import { load } from './internals.ts';

const SDK_FILE = /\/antithesis-sdk[^/]*\//;

const koffi = {
  load(path: string): never {
    throw new Error(`${path} cannot be loaded in a simulation`);
  },
};

export function supportAntithesisSdk(): void {
  wrap(load('module'), '_load', (call, [request, parent]) =>
    request === 'koffi' && SDK_FILE.test(parent?.filename ?? '') ? koffi : call(),
  );
}
