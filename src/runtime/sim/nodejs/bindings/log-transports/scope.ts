// Gives the code of a log transport what it would have in a thread of its own.

import type { AsyncLocalStorage } from 'node:async_hooks';
import { wrap } from '../determinism/patching.ts';
import { type Internal, load } from '../internals.ts';

export interface ThreadGlobals {
  readonly parentPort: object;
  readonly workerData: object;
}

export type TransportScope = AsyncLocalStorage<ThreadGlobals>;

export function createTransportScope(): TransportScope {
  const scope: TransportScope = new (load('async_hooks').AsyncLocalStorage)();
  provideThreadGlobals(scope);
  unreferenceHandles(scope);
  writeImmediately(scope);
  return scope;
}

/** All transports share one instance of each module, so the values depend on the caller. */
function provideThreadGlobals(scope: TransportScope): void {
  for (const name of ['parentPort', 'workerData'] as const) {
    const get = (_target: object, key: PropertyKey): unknown => {
      const owner: Internal = scope.getStore()?.[name];
      return typeof owner?.[key] === 'function' ? owner[key].bind(owner) : owner?.[key];
    };
    const value = new Proxy({}, { get });
    Object.defineProperty(load('worker_threads'), name, {
      get: () => (scope.getStore() ? value : null),
    });
  }
  // If the program has loaded this module, it has captured the values of the main thread.
  const cache = load('module')._cache;
  for (const path of Object.keys(cache)) {
    if (/pino-abstract-transport.index\.js$/.test(path)) delete cache[path];
  }
}

/** The timers and connections of a transport do not keep the process alive. */
function unreferenceHandles(scope: TransportScope): void {
  const unreference = (call: () => Internal): unknown =>
    scope.getStore() ? call().unref() : call();
  wrap(load('net').Socket.prototype, 'connect', unreference);
  for (const owner of [globalThis, load('timers')]) {
    for (const name of ['setTimeout', 'setInterval']) wrap(owner, name, unreference);
  }
}

/** A real transport continues to write while the exiting program waits for it. This one cannot. */
function writeImmediately(scope: TransportScope): void {
  const fs = load('fs');
  wrap(fs, 'write', (call, args) => {
    const callback = args.at(-1);
    if (!scope.getStore() || typeof callback !== 'function') return call();
    let written: number;
    try {
      written = fs.writeSync(...args.slice(0, -1));
    } catch (error) {
      return process.nextTick(callback, error);
    }
    return void callback(null, written, args[1]);
  });
}
