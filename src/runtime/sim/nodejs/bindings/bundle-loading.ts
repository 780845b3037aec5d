// Loads Ordeal's own modules into the client process in no virtual time. The ES module loader would
// read them in jobs of the thread pool, which take time and draw random numbers. The history of a
// seed would then depend on how the build divided Ordeal into files.

import { wrap } from './determinism/patching.ts';
import { load } from './internals.ts';

/** All files of the bundle are in the folder of `mainFile`. */
export function installBundleLoading(mainFile: string): void {
  const folder = new URL('.', load('url').pathToFileURL(mainFile)).href;
  wrap(load('internal/fs/promises').exports, 'readFile', (call, [file, options]) =>
    file instanceof URL && file.href.startsWith(folder)
      ? new Promise((resolve) => resolve(load('fs').readFileSync(file, options)))
      : call(),
  );
}
