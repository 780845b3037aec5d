// Replaces the bindings `fs` and `fs_dir`. A function that is not known here is refused, so that a
// new version of Node.js cannot write to the host.

import { wrap } from './determinism/patching.ts';
import { dataOperations } from './fs/data-operations.ts';
import { WRITE_FLAGS } from './fs/host-files.ts';
import { installJobs } from './fs/jobs.ts';
import { directoryOperations, nameOperations } from './fs/name-operations.ts';
import { Router } from './fs/router.ts';
import { statusOperations } from './fs/status-operations.ts';
import { type Operation, StepRunner } from './fs/steps.ts';
import { TREE_FUNCTIONS } from './fs/tree-functions.ts';
import { binding, boundCopy, type Internal, load, replace, replaceIfPresent } from './internals.ts';
import type { Kernel } from './kernel.ts';

/** The class of requests, and functions with which the module loaders only read. */
const UNCHANGED = ['FSReqCallback', 'getFormatOfExtensionlessFile', 'legacyMainResolve'];
const PUBLIC_NAMES: Readonly<Record<string, string>> = {
  StatWatcher: 'fs.watchFile',
  FSEvent: 'fs.watch',
  FileHandle: 'respondWithFile or respondWithFD of HTTP/2',
};

export function installFiles(kernel: Kernel): void {
  const fs = binding('fs');
  const native = boundCopy('fs');
  const runner = new StepRunner(kernel);
  const router = new Router(kernel, native, runner.view);
  const install = (owner: object, operations: Record<string, Operation>): void => {
    refuseAll(kernel, owner);
    for (const [name, operation] of Object.entries(operations))
      replaceIfPresent(owner, { [name]: runner.expose(operation) });
  };
  install(fs, {
    ...dataOperations(router, runner),
    ...statusOperations(router, native),
    ...nameOperations(router, runner, kernel.random('mkdtemp')),
  });
  install(binding('fs_dir'), directoryOperations(router, runner));
  refuseAll(kernel, binding('fs_event_wrap'));
  replaceIfPresent(fs, TREE_FUNCTIONS);
  installJobs(router, runner);
  speedUpLoading(fs, native, router);
  if (runner.view.aliases.length > 0) loadByLocalPaths(router);
  // The originals read the host's file in native code.
  const openAsBlobSync = (path: string, options?: { type?: string }): Blob =>
    new Blob([load('fs').readFileSync(path)], options);
  replaceIfPresent(load('fs'), {
    openAsBlobSync,
    openAsBlob: async (...args: Parameters<typeof openAsBlobSync>) => openAsBlobSync(...args),
  });
  replaceIfPresent(process, {
    loadEnvFile(path = '.env') {
      const variables = load('util').parseEnv(load('fs').readFileSync(path, 'utf8'));
      for (const [name, value] of Object.entries<string>(variables)) process.env[name] ??= value;
    },
  });
}

/** Makes `/app/lib.js` the same module as `./lib.js`, with the same `package.json`. */
function loadByLocalPaths(router: Router): void {
  const { fileURLToPath, pathToFileURL } = load('url');
  wrap(load('module'), '_findPath', (call, [request, ...rest]) =>
    call([router.toLocal(request), ...rest]),
  );
  const loader = load('internal/modules/esm/loader').getOrInitializeCascadedLoader();
  wrap(loader, 'import', (call, [specifier, ...rest]) => {
    if (!/^(file:\/\/)?\/(?!\/)/.test(specifier)) return call();
    const url = new URL(specifier, 'file:///');
    url.pathname = pathToFileURL(router.toLocal(fileURLToPath(url))).pathname;
    return call([url.href, ...rest]);
  });
}

function refuseAll(kernel: Kernel, owner: object): void {
  for (const [name, value] of Object.entries(owner)) {
    if (typeof value !== 'function' || UNCHANGED.includes(name)) continue;
    // Not an arrow function, because some are constructors.
    function refuse(): never {
      throw kernel.refuse(PUBLIC_NAMES[name] ?? `the file system function ${name}`);
    }
    replace(owner, { [name]: refuse });
    // A module that is already loaded may have captured the class of a job.
    replaceIfPresent(value.prototype ?? {}, { run: refuse });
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
