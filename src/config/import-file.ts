// Loads a user's module, written in TypeScript or not, so that its `ordeal` is the one that runs.
// Node.js does it by itself where it strips types; before that, jiti does.

import * as nodeModule from 'node:module';
import { pathToFileURL } from 'node:url';
import { runsFromSources } from '../base/worker-thread.ts';

/** The name of this package in files of the user. */
export const OURS = 'ordeal';
const LIBRARY = new URL(runsFromSources ? '../library/ordeal.ts' : './ordeal.mjs', import.meta.url);

/** Of newer versions of Node.js than those that its types here are for. */
interface Resolved {
  readonly url: string;
  readonly shortCircuit?: boolean;
}
type Resolve = (name: string, context: object, next: (name: string) => Resolved) => Resolved;
const { registerHooks } = nodeModule as {
  readonly registerHooks?: (hooks: { readonly resolve: Resolve }) => void;
};
const { typescript } = process.features as { readonly typescript?: unknown };

let areHooksSet = false;

/** What a module exports. Rejects with whatever it throws, or what is wrong with its text. */
export async function importFile(path: string): Promise<Readonly<Record<string, unknown>>> {
  if (typescript !== undefined && typescript !== false && registerHooks !== undefined) {
    if (!areHooksSet) registerHooks({ resolve: findOurs });
    areHooksSet = true;
    return import(pathToFileURL(path).href);
  }
  const { createJiti } = await import('jiti');
  const virtualModules = { [OURS]: await import(LIBRARY.href) };
  const options = { interopDefault: false, fsCache: false, virtualModules };
  return createJiti(import.meta.url, options).import(path);
}

const findOurs: Resolve = (name, _context, next) =>
  name === OURS ? { url: LIBRARY.href, shortCircuit: true } : next(name);
