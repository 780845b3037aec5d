// Where this package lies on disk, from the sources as from what is built, and what its own
// manifest says.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { assert } from './errors.ts';

/** The folder that holds Ordeal's `package.json`. */
export function packageRoot(): string {
  let folder = dirname(fileURLToPath(import.meta.url));
  while (!existsSync(join(folder, 'package.json'))) {
    const parent = dirname(folder);
    assert(parent !== folder, 'the package has a manifest above its sources');
    folder = parent;
  }
  return folder;
}

let manifest: { readonly version: string } | undefined;

/** Ordeal's version. Every simulated run asks for it, so it is read once. */
export function packageVersion(): string {
  manifest ??= JSON.parse(readFileSync(join(packageRoot(), 'package.json'), 'utf8')) as {
    readonly version: string;
  };
  return manifest.version;
}
