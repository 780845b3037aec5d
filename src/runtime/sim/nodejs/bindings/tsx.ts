// Lets the project's own tsx run behind the fence. It needs three things that the fence refuses:
// esbuild's child process, a pipe to its watcher, and in some versions a thread for module hooks.

import type { TransformCommand, TransformReply } from '../esbuild-device.ts';
import { afterLoad, wrap } from './determinism/patching.ts';
import { type Internal, load } from './internals.ts';
import type { Kernel } from './kernel.ts';

const TSX_FILE = /\/node_modules\/tsx\/dist\//;
const ESBUILD_MAIN = /\/node_modules\/esbuild\/lib\/main\.js$/;
const WATCHER_PIPE = /\/tsx-[^/]+\/\d+\.pipe$/;

export function supportTsx(kernel: Kernel): void {
  const Module = load('module');
  wrap(Module.prototype, '_compile', (call, [, file], module) => {
    const result = call();
    if (ESBUILD_MAIN.test(file))
      module.exports = { ...module.exports, ...transforms(kernel, file) };
    return result;
  });
  afterLoad('net', (net) =>
    wrap(net, 'createConnection', (call, [path]) =>
      typeof path === 'string' && WATCHER_PIPE.test(path)
        ? new net.Socket().destroy(new Error(`connect ENOENT ${path}`))
        : call(),
    ),
  );
  let isRegistered = false;
  wrap(Module, 'register', (call, [specifier, options]) => {
    if (!TSX_FILE.test(String(options?.parentURL)) || options.data?.namespace) return call();
    // The hooks' module registers itself again when it is loaded outside a hooks thread.
    if (!isRegistered) registerInThread(kernel, specifier, options);
    isRegistered = true;
    return undefined;
  });
}

function transforms(kernel: Kernel, library: string): object {
  // The simulator caches the results. The cache of tsx would only add writes for faults to hit.
  process.env['TSX_DISABLE_CACHE'] = '1';
  const device = kernel.device<null, TransformCommand, never>('esbuild', () => undefined);
  const transformSync = (input: string | Uint8Array, options: object = {}): object => {
    const text = typeof input === 'string' ? input : Buffer.from(input).toString();
    const reply = device.call<TransformReply>({ library, text, options });
    if ('result' in reply) return reply.result;
    throw Object.assign(new Error(reply.failure.message), reply.failure);
  };
  return {
    transformSync,
    transform: async (...args: Parameters<typeof transformSync>) => transformSync(...args),
  };
}

/** Runs asynchronous hooks on the program's thread. Newer loaders can only block on a thread. */
function registerInThread(kernel: Kernel, specifier: string, { parentURL, data }: Internal): void {
  const loaders = load('internal/modules/esm/loader');
  const loader = loaders.getOrInitializeCascadedLoader();
  const { Hooks } = load('internal/modules/esm/hooks');
  if (Hooks === undefined || loader.setCustomizations === undefined) {
    throw kernel.refuse(`this version of tsx on Node.js ${process.version} (update both)`);
  }
  const hooks = new Hooks();
  const plain = loaders.createModuleLoader();
  const ready = plain
    .import(specifier, String(parentURL), {})
    .then((exports: object) => hooks.addCustomLoader(specifier, exports, data));
  loader.setCustomizations({
    allowImportMetaResolve: true,
    async resolve(...args: unknown[]) {
      await ready;
      return hooks.resolve(...args);
    },
    async load(...args: unknown[]) {
      await ready;
      const loaded = await hooks.load(...args);
      // Without a source, the CommonJS loader reads the file, and tsx hooks that synchronously.
      return loaded.format === 'commonjs'
        ? { format: loaded.format, responseURL: args[0], source: null }
        : loaded;
    },
    resolveSync: (...args: unknown[]) => plain.resolveSync(...args),
    loadSync: load('internal/modules/esm/load').defaultLoadSync,
    importMetaInitialize: (...args: unknown[]) => hooks.importMetaInitialize(...args),
    forceLoadHooks: () => undefined,
  });
}
