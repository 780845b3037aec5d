// Creates a folder that did not exist before, even if another process wants the same name.

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';

/** Returns its path. If `name` is taken, the folder is called `name.2`, `name.3` and so on. */
export function createNewFolder(parent: string, name: string): string {
  mkdirSync(parent, { recursive: true });
  for (let twin = 1; ; twin++) {
    const path = join(parent, twin === 1 ? name : `${name}.${twin}`);
    try {
      mkdirSync(path);
      return path;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
}
