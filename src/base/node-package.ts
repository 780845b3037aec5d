// The npm package that a Node.js program belongs to.

import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** The directory of the nearest `package.json`, or else of the file. Programs start there. */
export function packageRootOf(file: string): string {
  const directory = dirname(file);
  return ancestorsOf(directory).find((each) => existsSync(join(each, 'package.json'))) ?? directory;
}

/** A directory and all that contain it, nearest first. */
export function ancestorsOf(directory: string): readonly string[] {
  const parent = dirname(directory);
  return parent === directory ? [directory] : [directory, ...ancestorsOf(parent)];
}

export function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}

export const NODE_LINKER_HINT =
  'add `nodeLinker: node-modules` to .yarnrc.yml, and run `yarn install`';

/** The remedy for a program that misses a package, if Yarn keeps the project's packages in archives. */
export function plugAndPlayHint(failure: string, directory: string): string | undefined {
  if (!/Cannot find (module|package) '[@\w]/.test(failure)) return undefined;
  if (!ancestorsOf(directory).some((each) => existsSync(join(each, '.pnp.cjs')))) return undefined;
  return `the project uses Yarn Plug'n'Play: ${NODE_LINKER_HINT}`;
}

/** The package, every `node_modules` that it searches, and the same for linked packages. */
export function packageDirectories(root: string): readonly string[] {
  const packages = new Set([root]);
  const searched = new Set<string>();
  // The set grows during the loop.
  for (const directory of packages) {
    for (const modules of ancestorsOf(directory).map((each) => join(each, 'node_modules'))) {
      if (searched.has(modules) || !existsSync(modules)) continue;
      searched.add(modules).add(realpathSync(modules));
      for (const linked of linkedPackages(modules)) packages.add(linked);
    }
  }
  const paths = new Set([...packages, ...searched]);
  return [...paths].filter((path) =>
    ancestorsOf(path).every((above) => above === path || !paths.has(above)),
  );
}

export function linkedPackages(directory: string): readonly string[] {
  return readdirSync(directory, { withFileTypes: true }).flatMap((entry) => {
    const path = join(directory, entry.name);
    if (entry.isDirectory() && entry.name.startsWith('@')) return linkedPackages(path);
    return entry.isSymbolicLink() && existsSync(join(path, 'package.json'))
      ? realpathSync(path)
      : [];
  });
}
