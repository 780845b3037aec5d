// The npm package that a Node.js program belongs to.

import { existsSync, statSync } from 'node:fs';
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
