// Refuses an add-on. The run can still be valid if a package's import succeeds without it. It cannot
// if the import fails, if the package loads the add-on only when it is used, or if it is a database.

import { wrap } from '../determinism/patching.ts';
import { load } from '../internals.ts';
import type { Kernel } from '../kernel.ts';
import { isLateCallOfPackage, packageOf } from '../requester.ts';

const DATABASE = /sqlite|libsql|duckdb|level(down)?$|rocksdb|lmdb/;

export function createAddOnRefuser(kernel: Kernel): (path: string, reason: string) => Error {
  /** The last refusal that no module has survived. Loaders throw errors of their own in its place. */
  let unhandled: { readonly what: string } | undefined;
  const loadEnded = (request: string, parent: string | undefined): void => {
    if (unhandled !== undefined && (entersPackage(request, parent) || isLateCallOfPackage()))
      kernel.refuse(unhandled.what);
  };
  wrap(load('module'), '_load', (call, [request, parent]) => {
    const outer = unhandled;
    unhandled = undefined;
    try {
      const exports = call();
      unhandled = undefined;
      return exports;
    } finally {
      loadEnded(request, parent?.filename);
      unhandled ??= outer;
    }
  });
  const loader = load('internal/modules/esm/loader').getOrInitializeCascadedLoader();
  wrap(loader, 'import', (call, [, parentUrl]) => {
    const before = unhandled;
    const imported = call();
    if (typeof parentUrl !== 'string' || packageOf(parentUrl) !== undefined) return imported;
    imported.catch(() => {
      if (unhandled !== undefined && unhandled !== before) kernel.refuse(unhandled.what);
    });
    return imported;
  });
  return (path, reason) => {
    const what = `the native add-on ${load('path').basename(path)} (it ${reason})`;
    const name = packageOf(path);
    if (name === undefined) return kernel.refuse(what, true);
    if (DATABASE.test(name) || isLateCallOfPackage()) return kernel.refuse(what);
    unhandled = { what: `${what}, which the package ${name} needs` };
    return kernel.refuse(what, true);
  };
}

/** Whether the program's own code loads a package. An `import` has an absolute path and no parent. */
function entersPackage(request: string, parent: string | undefined): boolean {
  const isPackage = !/^[./]/.test(request) || packageOf(request) !== undefined;
  return isPackage && packageOf(parent ?? '') === undefined;
}
