// Finds the file behind a module that a COPY or a bind mount has laid over the program's directory.

import { innermost, rebase } from '../files/paths.ts';
import type { NodeCommand } from './types.ts';

/** `path` is the name under which the program loads the file. */
export function originalOf(path: string, moved: NodeCommand['moved'] = []): string {
  const pair = innermost(moved, path, (one) => one.path);
  return pair === undefined ? path : rebase(path, pair.path, pair.local);
}
