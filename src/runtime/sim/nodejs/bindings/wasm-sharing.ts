// V8 shares compiled WebAssembly between threads for as long as any thread refers to the module.
// The simulator keeps such a reference, so that each run does not optimize fetch's parser again.

import type { Channel } from './channel.ts';
import { type Internal, replace } from './internals.ts';

export function installWasmSharing(channel: Channel): void {
  const wasm: Internal = Reflect.get(globalThis, 'WebAssembly');
  const Module = new Proxy(wasm.Module, {
    construct(target, args, newTarget) {
      const module: object = Reflect.construct(target, args, newTarget);
      channel.send(['wasm', args[0].byteLength, module]);
      return module;
    },
  });
  replace(wasm, { Module });
  replace(Module.prototype, { constructor: Module });
}
