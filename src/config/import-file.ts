// Loads a user's module, written in TypeScript or not, so that its `ordeal` is the one that runs.
// jiti compiles it. Node.js's own type stripping refuses much that configs use: enums, imports without
// an extension, files in node_modules, and `import` in a CommonJS project such as `npm init` creates.

import { createRequire, type ResolveHookSync, registerHooks } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { TransformOptions, TransformResult } from 'jiti';
import { isCountingBlocks } from '../base/block-counter.ts';
import { packageRoot } from '../base/package-root.ts';
import { runsFromSources } from '../base/worker-thread.ts';

/** The name of this package in files of the user. */
export const OURS = 'ordeal';
const SUBPATHS = ['checkers', 'elle', 'generator', 'history', 'linearizable'];
/** The URL of each module that the package exports, by its import name. */
const MODULES: ReadonlyMap<string, string> = new Map([
  [OURS, moduleUrl('ordeal')],
  ...SUBPATHS.map((name) => [`${OURS}/${name}`, moduleUrl(name)] as const),
]);
/** The JSON files that it exports, which are imported by their paths in the package. */
const DATA_PATHS = ['schemas', 'package.json'];

function moduleUrl(name: string): string {
  return new URL(runsFromSources ? `../library/${name}.ts` : `./${name}.mjs`, import.meta.url).href;
}

let areHooksSet = false;

/** The output of each compilation in this thread. */
const compiled = new Map<string, string>();

/** Pass the result to `importFile` in another thread, which then needs no compiler. */
export function compiledModules(): ReadonlyMap<string, string> {
  return new Map(compiled);
}

/** Returns a module's exports. Rejects with the error that it throws, or with its syntax error. */
export async function importFile(
  path: string,
  precompiled?: ReadonlyMap<string, string>,
): Promise<Readonly<Record<string, unknown>>> {
  // jiti leaves JavaScript modules to Node.js, and those may import this package too.
  if (!areHooksSet) registerHooks({ resolve: findOurs });
  areHooksSet = true;
  // With import(), Node.js would first scan all of jiti's CommonJS bundle for its exports.
  const { createJiti } = createRequire(import.meta.url)('jiti') as typeof import('jiti');
  const virtualModules = await ourModules(precompiled);
  const alias = Object.fromEntries(
    DATA_PATHS.map((data) => [`${OURS}/${data}`, join(packageRoot(), data)]),
  );
  // jiti moves some code to neighbouring lines, so code coverage needs its maps.
  const sourceMaps = isCountingBlocks();
  const options = { interopDefault: false, fsCache: false, virtualModules, alias, sourceMaps };
  const transform = (input: TransformOptions): TransformResult => {
    const key = `${input.async ? 'import' : 'require'} ${input.filename}`;
    const code = precompiled?.get(key) ?? createJiti(import.meta.url, options).transform(input);
    compiled.set(key, code);
    return { code };
  };
  return createJiti(import.meta.url, { ...options, transform }).import(path);
}

/** A module that the precompiled code does not name is loaded only if it is imported later. */
async function ourModules(
  precompiled: ReadonlyMap<string, string> | undefined,
): Promise<Record<string, unknown>> {
  const code = precompiled && [...precompiled.values()].join('\n');
  const modules: Record<string, unknown> = {};
  for (const [name, url] of MODULES) {
    if (code === undefined || code.includes(name)) modules[name] = await import(url);
    else Object.defineProperty(modules, name, { get: () => import(url) });
  }
  return modules;
}

const findOurs: ResolveHookSync = (name, context, next) => {
  const url = MODULES.get(name) ?? dataUrl(name);
  return url === null ? next(name, context) : { url, shortCircuit: true };
};

function dataUrl(name: string): string | null {
  const [owner, ...path] = name.split('/');
  if (owner !== OURS || !DATA_PATHS.includes(path[0] ?? '')) return null;
  return pathToFileURL(join(packageRoot(), ...path)).href;
}
