// The size of a file that may not exist.

import { statSync } from 'node:fs';

/** In bytes; 0 if the file is absent. */
export function fileSize(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.size ?? 0;
}
