// Refuses an add-on. The run can still be valid if a package falls back to JavaScript, but not if the
// program has to continue without that package, or without its database.

import { wrap } from '../determinism/patching.ts';
import { load } from '../internals.ts';
import type { Kernel } from '../kernel.ts';
import { packageOf } from '../requester.ts';

const DATABASE = /sqlite|libsql|duckdb|level(down)?$|rocksdb|lmdb/;

export function createAddOnRefuser(kernel: Kernel): (path: string, reason: string) => Error {
  /** The last refusal that no module has survived. Loaders throw errors of their own in its place. */
  let unhandled: string | undefined;
  wrap(load('module'), '_load', (call, [request, parent]) => {
    const outer = unhandled;
    unhandled = undefined;
    try {
      const exports = call();
      unhandled = undefined;
      return exports;
    } finally {
      if (unhandled !== undefined && entersPackage(request, parent?.filename))
        kernel.refuse(unhandled);
      unhandled ??= outer;
    }
  });
  return (path, reason) => {
    const what = `the native add-on ${load('path').basename(path)} (it ${reason})`;
    const name = packageOf(path);
    if (name === undefined) return kernel.refuse(what, true);
    if (DATABASE.test(name)) return kernel.refuse(what);
    unhandled = `${what}, which the package ${name} needs`;
    return kernel.refuse(what, true);
  };
}

/** Whether the program's own code loads a package. An `import` has an absolute path and no parent. */
function entersPackage(request: string, parent: string | undefined): boolean {
  const isPackage = !/^[./]/.test(request) || packageOf(request) !== undefined;
  return isPackage && packageOf(parent ?? '') === undefined;
}
