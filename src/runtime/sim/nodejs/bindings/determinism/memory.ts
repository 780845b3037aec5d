// Hides the garbage collector's timing and the contents of uninitialized memory.

import { load, replace } from '../internals.ts';
import { wrap } from './patching.ts';

export function installMemory(): void {
  wrap(Buffer, 'allocUnsafe', (call) => call().fill(0));
  wrap(Buffer, 'allocUnsafeSlow', (call) => call().fill(0));

  // A target lives as long as its WeakRef. Both are collected together, so the references that
  // `fetch` creates for a request do not outlive it. A signal that outlives its request, though,
  // retains about 14 KB for it.
  const targets = new WeakMap<object, unknown>();
  const StrongRef = new Proxy(WeakRef, {
    construct(type, args, subclass): object {
      const reference = Reflect.construct(type, args, subclass === StrongRef ? type : subclass);
      targets.set(reference, args[0]);
      return reference;
    },
  }) as WeakRefConstructor;
  replace(WeakRef.prototype, { constructor: StrongRef });
  replace(globalThis, { WeakRef: StrongRef });

  // The language allows finalizers never to run. Their held values are dropped, or they would leak.
  const tokens = new WeakMap<object, WeakSet<object>>();
  replace(FinalizationRegistry.prototype, {
    register(_target: object, _heldValue: unknown, token?: object): void {
      if (token !== undefined) tokens.set(this, (tokens.get(this) ?? new WeakSet()).add(token));
    },
    unregister(token: object): boolean {
      return tokens.get(this)?.delete(token) ?? false;
    },
  });

  // The real loop would call `destroy` hooks whenever a resource has been collected.
  wrap(load('async_hooks'), 'createHook', (call, [hooks]) =>
    typeof hooks?.destroy === 'function'
      ? call([{ __proto__: hooks, destroy: undefined }])
      : call(),
  );

  // Node.js holds a timeout signal weakly unless it has a listener. On some versions, a collection
  // would then decide whether `AbortSignal.any([AbortSignal.timeout(…)])` fires.
  wrap(AbortSignal, 'timeout', (call) => {
    const signal = call();
    signal.addEventListener('abort', () => undefined, { once: true });
    return signal;
  });
}
