// Access to the private parts of Node.js. The thread must run with `--expose-internals`.

import { createRequire } from 'node:module';

// biome-ignore lint/suspicious/noExplicitAny: the private interfaces of Node.js have no types.
export type Internal = any;

/**
 * Loads a public or internal module of Node.js. A static import would load it before the bindings
 * that it captures are replaced.
 */
export const load: (name: string) => Internal = createRequire(process.execPath);

let internalBinding: ((name: string) => Internal) | undefined;

export function binding(name: string): Internal {
  internalBinding ??= loadInternalBinding();
  return internalBinding(name);
}

/**
 * A copy of a binding whose functions keep their receiver. Once V8 has optimised a call, a native
 * function may read its state from the receiver, and any other receiver aborts the process.
 */
export function boundCopy(name: string): Internal {
  const owner = binding(name);
  return Object.fromEntries(
    Object.entries(owner).map(([key, value]) => [
      key,
      typeof value === 'function' ? value.bind(owner) : value,
    ]),
  );
}

/** Suppresses the module's warning, which would appear in the program's output. */
function loadInternalBinding(): (name: string) => Internal {
  const { emitWarning } = process;
  replace(process, { emitWarning: () => undefined });
  const exports = load('internal/test/binding');
  replace(process, { emitWarning });
  return exports.internalBinding;
}

/** Replaces existing properties. Throws if one is missing, because Node.js then has changed. */
export function replace(owner: object, values: Readonly<Record<string, unknown>>): void {
  for (const [name, value] of Object.entries(values)) {
    if (!(name in owner)) throw new Error(`Node.js ${process.version} has no internal '${name}'`);
    const original = Object.getOwnPropertyDescriptor(owner, name)?.value;
    const areFunctions = typeof original === 'function' && typeof value === 'function';
    Object.defineProperty(owner, name, {
      value: areFunctions ? shapedLike(original, value) : value,
      writable: true,
      configurable: true,
    });
  }
}

/** Packages read a function's name and length, and call any ordinary function with `new`. */
function shapedLike(original: Internal, replacement: Internal): unknown {
  let shaped = replacement;
  if (original.prototype !== undefined && replacement.prototype === undefined) {
    shaped = function (this: unknown, ...args: unknown[]): unknown {
      return Reflect.apply(replacement, this, args);
    };
    Object.assign(shaped, replacement, { prototype: original.prototype });
  }
  for (const key of ['name', 'length']) {
    if (shaped[key] !== original[key])
      Reflect.defineProperty(shaped, key, { value: original[key] });
  }
  return shaped;
}

/** Like `replace`, for properties that only some releases of Node.js have. */
export function replaceIfPresent(owner: object, values: Readonly<Record<string, unknown>>): void {
  replace(owner, Object.fromEntries(Object.entries(values).filter(([name]) => name in owner)));
}
