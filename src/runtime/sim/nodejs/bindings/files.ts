// Replaces the bindings `fs` and `fs_dir`. A function that is not known here is refused, so that a
// new version of Node.js cannot write to the host.

import { dataOperations } from './fs/data-operations.ts';
import { WRITE_FLAGS } from './fs/host-files.ts';
import { directoryOperations, nameOperations } from './fs/name-operations.ts';
import { Router } from './fs/router.ts';
import { statusOperations } from './fs/status-operations.ts';
import { type Operation, StepRunner } from './fs/steps.ts';
import { TREE_FUNCTIONS } from './fs/tree-functions.ts';
import { binding, type Internal, load, replace } from './internals.ts';
import type { Kernel } from './kernel.ts';

/** The class of requests, and functions with which the module loaders only read. */
const UNCHANGED = [
  'FSReqCallback',
  'getFormatOfExtensionlessFile',
  'internalModuleReadJSON',
  'legacyMainResolve',
];
const PUBLIC_NAMES: Readonly<Record<string, string>> = {
  StatWatcher: 'fs.watchFile',
  FSEvent: 'fs.watch',
};

export function installFiles(kernel: Kernel): void {
  const fs = binding('fs');
  const native = { ...fs };
  const runner = new StepRunner(kernel);
  const router = new Router(kernel, native, runner.roots);
  const install = (owner: object, operations: Record<string, Operation>): void => {
    refuseAll(kernel, owner);
    for (const [name, operation] of Object.entries(operations))
      replace(owner, { [name]: runner.expose(operation) });
  };
  install(fs, {
    ...dataOperations(router, runner),
    ...statusOperations(router, native),
    ...nameOperations(router, kernel.random('mkdtemp')),
  });
  install(binding('fs_dir'), directoryOperations(router, runner));
  refuseAll(kernel, binding('fs_event_wrap'));
  for (const [name, value] of Object.entries(TREE_FUNCTIONS))
    if (name in fs) replace(fs, { [name]: value });
  speedUpLoading(fs, native, router);
  if ('internalModuleReadJSON' in native) redirectRequire(router);
  // The original reads the host's file in native code.
  replace(load('fs'), {
    openAsBlob: async (path: string, options?: { type?: string }) =>
      new Blob([load('fs').readFileSync(path)], options),
  });
}

/** In Node.js 20, `require` has captured the original function that looks for a file. */
function redirectRequire(router: Router): void {
  const { Module } = load('internal/modules/cjs/loader');
  const { internalModuleStat } = binding('fs');
  const original = Module._stat;
  const { emitWarning } = process;
  // The setter warns that it is experimental.
  process.emitWarning = () => undefined;
  Module._stat = (path: string) => (router.isOrdinary(path) ? original : internalModuleStat)(path);
  process.emitWarning = emitWarning;
}

function refuseAll(kernel: Kernel, owner: object): void {
  for (const [name, value] of Object.entries(owner)) {
    if (typeof value !== 'function' || UNCHANGED.includes(name)) continue;
    // Not an arrow function, because some are constructors.
    function refuse(): never {
      throw kernel.refuse(PUBLIC_NAMES[name] ?? `the file system function ${name}`);
    }
    replace(owner, { [name]: refuse });
  }
}

/** Passes the most frequent calls of the module loaders directly to the host. */
function speedUpLoading(fs: Internal, native: Internal, router: Router): void {
  const { internalModuleStat, readFileUtf8 } = fs;
  replace(fs, {
    internalModuleStat: (...args: unknown[]) =>
      router.isOrdinary(args.at(-1))
        ? native.internalModuleStat(...args)
        : internalModuleStat(...args),
    readFileUtf8: (path: string, flags: number) =>
      !(flags & WRITE_FLAGS) && router.isOrdinary(path) && /\.([cm]?js|json)$/.test(path)
        ? native.readFileUtf8(path, flags)
        : readFileUtf8(path, flags),
  });
}
