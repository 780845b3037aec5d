// Files and folders that a Compose file names: they must be there, and inside of the project, also
// behind symbolic links.

import { realpathSync } from 'node:fs';
import { isAbsolute, relative, resolve, sep } from 'node:path';
import type { LocatedValue } from '../../yaml/located-value.ts';

/** The absolute path. Throws an `InputError` where there is no such file, or it is outside. */
export function projectFile(folder: string, at: LocatedValue, path: string): string {
  const wanted = resolve(folder, path);
  if (/(^|\/)docker\.sock$/.test(wanted)) {
    const hint = 'leave the service out; what can start containers can end those of the test too';
    throw at.problem("the engine's socket is not handed on", hint);
  }
  const outside = (what: string) =>
    at.problem(`${path} ${what}`, `copy what is needed into ${folder}`);
  if (isOutside(folder, wanted)) throw outside('is outside of the project');
  let real: string;
  try {
    real = realpathSync(wanted);
  } catch {
    throw at.problem(`there is no ${path}`, `it is looked for in ${folder}`);
  }
  if (isOutside(realpathSync(folder), real)) throw outside('leads out of the project');
  return wanted;
}

function isOutside(folder: string, path: string): boolean {
  const way = relative(folder, path);
  return way === '..' || way.startsWith(`..${sep}`) || isAbsolute(way);
}
