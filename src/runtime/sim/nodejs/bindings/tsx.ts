// Lets the project's own tsx run behind the fence. It needs two things that the fence refuses:
// esbuild's child process, and a pipe to its watcher.

import type { TransformCommand, TransformReply } from '../esbuild-device.ts';
import { afterLoad, wrap } from './determinism/patching.ts';
import { load } from './internals.ts';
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
  wrap(Module, 'register', (call, [, options]) => {
    if (!TSX_FILE.test(String(options?.parentURL)) || options.data?.namespace) return call();
    throw kernel.refuse('this version of tsx, which needs a thread for module hooks (update it)');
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
