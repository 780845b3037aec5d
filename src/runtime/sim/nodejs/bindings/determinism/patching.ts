// Tools to patch Node's library lazily, so that a program pays only for the modules that it uses.

import { binding, type Internal, load, replace } from '../internals.ts';

/** The global object of the thread or of a `vm` context. */
export type Realm = Partial<typeof globalThis> & { readonly Temporal?: Internal };

/** `call` invokes the original method, by default with the original arguments. */
type Wrapper = (call: (args?: Internal[]) => Internal, args: Internal[], self: Internal) => unknown;

/** The result has the original's properties and prototype, and supports `new` if the original does. */
export function wrap(owner: Internal, name: string, wrapper: Wrapper): void {
  const original = owner[name];
  const { method } = {
    method(...args: unknown[]): unknown {
      return wrapper((actual = args) => Reflect.apply(original, this, actual), args, this);
    },
  };
  function constructible(this: unknown, ...args: unknown[]): unknown {
    if (new.target === undefined) return method.apply(this, args);
    const type: Internal = new.target === constructible ? original : new.target;
    return wrapper((actual = args) => Reflect.construct(original, actual, type), args, this);
  }
  const wrapped = original?.prototype === undefined ? method : constructible;
  replace(owner, { [name]: wrapped });
  if (typeof original !== 'function') return;
  Object.setPrototypeOf(wrapped, Object.getPrototypeOf(original));
  for (const key of Reflect.ownKeys(original)) {
    if (key === 'arguments' || key === 'caller') continue;
    const property = Object.getOwnPropertyDescriptor(original, key);
    Object.defineProperty(wrapped, key, { ...property, configurable: key !== 'prototype' });
  }
}

/** Patches a binding just before a module of Node's library captures its functions. */
export function beforeLoad(id: string, patch: () => void): void {
  if (builtin(id).loaded) throw new Error(`'${id}' was loaded before its bindings were replaced`);
  interceptLoad(id, (evaluate) => {
    patch();
    evaluate();
  });
}

export function afterLoad(id: string, patch: (exports: Internal) => void): void {
  const module = builtin(id);
  if (module.loaded) patch(module.exports);
  else {
    interceptLoad(id, (evaluate) => {
      evaluate();
      patch(module.exports);
    });
  }
}

export function hasBuiltin(id: string): boolean {
  return builtin(id) !== undefined;
}

/**
 * Node's library uses frozen copies of the built-in objects, called primordials. This evaluates a
 * module with some of them overridden, when it is next required.
 */
export function overridePrimordials(id: string, overrides: object): void {
  const module = Object.assign(builtin(id), { loaded: false, exports: {} });
  interceptLoad(id, () => {
    module.loaded = true;
    evaluateInto(module, id, overrides);
  });
}

/** Returns a second instance of a loaded module, which captures the bindings as they are now. */
export function evaluateCopy(id: string): Internal {
  const module = { exports: {} };
  evaluateInto(module, id, {});
  return module.exports;
}

function evaluateInto(module: Internal, id: string, overrides: object): void {
  const primordials = { __proto__: load('internal/test/binding').primordials, ...overrides };
  const require = (name: string): unknown => builtin(name).compileForInternalLoader();
  const evaluate = binding('builtins').compileFunction(id);
  evaluate(module.exports, require, module, process, binding, primordials);
}

function interceptLoad(id: string, intercept: (evaluate: () => void) => void): void {
  const module = builtin(id);
  const compile = module.compileForInternalLoader;
  replace(module, {
    compileForInternalLoader(): unknown {
      module.compileForInternalLoader = compile;
      intercept(() => compile.call(module));
      return module.exports;
    },
  });
}

let builtins: Internal;

function builtin(id: string): Internal {
  builtins ??= load('internal/modules/helpers').loadBuiltinModule('path').constructor.map;
  return builtins.get(id);
}
