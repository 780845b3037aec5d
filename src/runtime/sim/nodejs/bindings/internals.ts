// Access to the private parts of Node.js. The thread must run with `--expose-internals`.

import { createRequire } from 'node:module';

// biome-ignore lint/suspicious/noExplicitAny: the private interfaces of Node.js have no types.
export type Internal = any;

/**
 * Loads a public or internal module of Node.js. A static import would load it before the bindings
 * that it captures are replaced.
 */
export const load: (name: string) => Internal = createRequire(process.execPath);

export function binding(name: string): Internal {
  return load('internal/test/binding').internalBinding(name);
}

/** Replaces existing properties. Throws if one is missing, because Node.js then has changed. */
export function replace(owner: object, values: Readonly<Record<string, unknown>>): void {
  for (const [name, value] of Object.entries(values)) {
    if (!(name in owner)) throw new Error(`Node.js ${process.version} has no internal '${name}'`);
    Object.defineProperty(owner, name, { value, writable: true, configurable: true });
  }
}
