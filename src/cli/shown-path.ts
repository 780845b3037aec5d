// Paths as they are shown: short where they lie below the working folder, whole where they do not.

import { existsSync } from 'node:fs';
import { isAbsolute, join, relative, sep } from 'node:path';
import { packageRoot } from '../base/package-root.ts';

const PAGE = /(?<=^|[ (])docs\/[a-z-]+\/[\w-]+\.md\b/g;

export function shownPath(path: string): string {
  const short = relative(process.cwd(), path);
  if (short === '') return '.';
  return isAbsolute(short) || short === '..' || short.startsWith(`..${sep}`) ? path : short;
}

/** Messages name a page of the manual as `docs/reference/faults.md`. Adds the path that leads there. */
export function withPagePaths(text: string): string {
  return text.replace(PAGE, (page) => {
    // A file of the user's keeps its name. A package manager's link is shorter than its target.
    const folders = ['.', 'node_modules/ordeal', packageRoot()];
    const found = folders.map((folder) => join(folder, page)).find((path) => existsSync(path));
    return found === undefined || found === join(page) ? page : shownPath(found);
  });
}
