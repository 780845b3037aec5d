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

let commit: string | null | undefined;

/**
 * The git commit that this copy of Ordeal was built from, with `-dirty` appended if the work tree
 * had changes. Null when it runs from its sources, or was built outside a git repository.
 */
export function buildCommit(): string | null {
  if (commit === undefined) {
    const path = join(dirname(fileURLToPath(import.meta.url)), 'build.json');
    const build = existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : { commit: null };
    commit = (build as { readonly commit: string | null }).commit;
  }
  return commit;
}
