// Work that Node.js or V8 would finish on another thread runs on this one, in a later event.

import { binding, type Internal, load, replace } from '../internals.ts';
import type { Kernel } from '../kernel.ts';
import { threadPoolOf } from '../thread-pool.ts';
import { compressionByteNs } from './job-times.ts';
import { afterLoad, wrap } from './patching.ts';

export function installOffThreadWork(kernel: Kernel): void {
  afterLoad('zlib', () => {
    for (const type of Object.values<Internal>(binding('zlib'))) {
      if (type.prototype?.writeSync) installCompression(kernel, type.prototype);
    }
  });
  installWebAssembly(kernel);
  installWaitAsync();
  afterLoad('vm', (vm) =>
    wrap(vm, 'measureMemory', () => Promise.reject(kernel.refuse('vm.measureMemory'))),
  );
}

function installCompression(kernel: Kernel, prototype: Internal): void {
  const { owner_symbol: owner } = binding('symbols');
  const initArguments = new WeakMap<object, Internal[]>();
  wrap(prototype, 'init', (call, args, handle) => {
    initArguments.set(handle, args);
    return call();
  });
  wrap(prototype, 'write', (_call, args, handle) => {
    const { onerror } = handle;
    let failure: unknown[] | undefined;
    handle.onerror = (...details: unknown[]): void => {
      failure = details;
    };
    handle.writeSync(...args);
    handle.onerror = onerror;
    const settings = initArguments.get(handle) ?? [];
    const callbackAt = settings.findIndex((each) => typeof each === 'function');
    // The array before the callback receives the space that is left in both buffers.
    const [outputLeft, inputLeft] = settings[callbackAt - 1];
    const [, , , inputBytes, , , outputBytes] = args;
    const bytes = failure ? 0 : Math.max(0, inputBytes - inputLeft, outputBytes - outputLeft);
    const byteNs = compressionByteNs(handle[owner]?.constructor.name, settings);
    threadPoolOf(kernel).run(bytes * byteNs, () =>
      failure ? onerror.apply(handle, failure) : settings[callbackAt].call(handle),
    );
  });
}

function installWebAssembly(kernel: Kernel): void {
  const wasm: Internal = Reflect.get(globalThis, 'WebAssembly');
  const compile = async (bytes: unknown): Promise<unknown> => {
    const module = new wasm.Module(bytes);
    await new Promise<void>((resolve) => kernel.later(0, resolve));
    return module;
  };
  const instantiate = async (source: unknown, imports: unknown): Promise<unknown> => {
    if (source instanceof wasm.Module) return new wasm.Instance(source, imports);
    const module = await compile(source);
    return { module, instance: new wasm.Instance(module, imports) };
  };
  replace(wasm, {
    compile,
    instantiate,
    compileStreaming: async (response: Promise<Response>) =>
      compile(await (await response).arrayBuffer()),
    instantiateStreaming: async (response: Promise<Response>, imports: unknown) =>
      instantiate(await (await response).arrayBuffer(), imports),
  });
}

interface Waiter {
  readonly buffer: ArrayBufferLike;
  readonly offset: number;
  wake(result: 'ok' | 'timed-out'): void;
}

function installWaitAsync(): void {
  const waiters = new Set<Waiter>();
  const offsetOf = (array: Int32Array, index = 0): number =>
    array.byteOffset + index * array.BYTES_PER_ELEMENT;

  wrap(Atomics, 'waitAsync', (call, [array, index, expected, timeoutMs]) => {
    const immediate = call([array, index, expected, 0]);
    if (immediate.value === 'not-equal' || timeoutMs <= 0) return immediate;
    const value = new Promise((resolve) => {
      const wake = (result: string): void => {
        waiters.delete(waiter);
        resolve(result);
      };
      const waiter: Waiter = { buffer: array.buffer, offset: offsetOf(array, index), wake };
      waiters.add(waiter);
      if (timeoutMs < 2 ** 31) load('timers').setTimeout(wake, timeoutMs, 'timed-out').unref();
    });
    return { async: true, value };
  });
  wrap(Atomics, 'notify', (call, [array, index, count = Number.POSITIVE_INFINITY]) => {
    let woken = call();
    for (const { buffer, offset, wake } of waiters) {
      if (woken >= count || buffer !== array.buffer || offset !== offsetOf(array, index)) continue;
      wake('ok');
      woken++;
    }
    return woken;
  });
}
