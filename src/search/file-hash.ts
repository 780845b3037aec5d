// Hashes the files of a user's software, without logs, caches and Ordeal's own output.

import type { Hash } from 'node:crypto';
import { existsSync, readdirSync, realpathSync, type Stats, statSync } from 'node:fs';
import { join } from 'node:path';
import { LIMITS } from '../base/input/limits.ts';
import { readBytes } from '../base/input/read-file.ts';
import { COVERAGE_FILE } from './stored-search.ts';

export const ENTRIES_MAX = 20_000;
const UNRELATED = /^(\.git|node_modules|__pycache__|\.DS_Store)$|\.log$/;
/** A directory with one of these files is the output of a run, a search or a campaign. */
const OUTPUT_FILES = ['history.jsonl', 'journal.jsonl', COVERAGE_FILE];

export interface FileWalk {
  readonly hash: Hash;
  /** The real paths that were visited. With more than `ENTRIES_MAX`, the hash is incomplete. */
  readonly seen: Set<string>;
  /** A larger file counts by its size and modification time. */
  readonly contentBytesMax: number;
  /** Not applied to the path at which the walk starts. */
  readonly isExcluded?: (realPath: string, stats: Stats) => boolean;
}

/** `name` is the path below the start of the walk. */
export function addFiles(walk: FileWalk, path: string, name = ''): void {
  const { hash, seen, contentBytesMax, isExcluded } = walk;
  if (seen.size > ENTRIES_MAX || !existsSync(path)) return;
  const real = realpathSync.native(path);
  if (seen.has(real)) return;
  seen.add(real);
  const stats = statSync(real);
  if (name !== '' && isExcluded?.(real, stats)) return;
  if (stats.isFile()) {
    hash.update(`${name}\0${stats.size}\0`);
    hash.update(
      stats.size > contentBytesMax ? `${stats.mtimeMs}` : readBytes(real, LIMITS.program),
    );
  }
  const children = stats.isDirectory() ? readdirSync(real).sort() : [];
  if (name !== '' && children.some((child) => OUTPUT_FILES.includes(child))) return;
  for (const child of children.filter((one) => !UNRELATED.test(one)))
    addFiles(walk, join(real, child), `${name}/${child}`);
}
