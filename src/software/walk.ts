// Visits the files of a user's software, without logs, caches and Ordeal's own output.

import {
  closeSync,
  existsSync,
  lstatSync,
  openSync,
  readdirSync,
  realpathSync,
  type Stats,
} from 'node:fs';
import { sep } from 'node:path';
import { isReport, isStoredResult } from './own-output.ts';

const EXECUTE_BITS = 0o111;
const UNRELATED = /^(\.git|__pycache__|\.DS_Store)$/;
/** Caches, the state of package managers, and Ordeal itself, which is not under test. */
const NOT_A_DEPENDENCY =
  /\/node_modules\/(ordeal|\.(bin|cache|tmp|vite[\w-]*|package-lock\.json|modules\.yaml|(yarn|pnpm)-[\w.-]+|pnpm\/(lock\.yaml|ordeal@[^/]+)))$/;

export class TooManyFilesError extends Error {}

/** All paths are real paths, apart from the last segment of a link. */
export interface FileWalk {
  /** The paths that were visited, each of which is skipped from then on. */
  readonly seen: Set<string>;
  /** The walk throws a `TooManyFilesError` if `seen` grows beyond this size. */
  readonly entriesMax: number;
  /** Saves opening each file in directories to which no report is written. */
  readonly hasNoReports?: boolean;
  isExcluded(path: string, stats: Stats): boolean;
  onFile(path: string, stats: Stats): void;
  onLink(path: string, target: string): void;
  /** Without it, the walk throws the error. */
  onUnreadable?(path: string): void;
}

/** Visits an entry of a directory, unless it is excluded. Follows links. */
export function visitChild(walk: FileWalk, directory: string, name: string): void {
  const path = `${directory}${sep}${name}`;
  if (UNRELATED.test(name) || NOT_A_DEPENDENCY.test(path)) return;
  guarded(walk, path, () => {
    const own = lstatSync(path);
    if (own.isSymbolicLink() && !existsSync(path)) return;
    const real = own.isSymbolicLink() ? realpathSync.native(path) : path;
    const stats = real === path ? own : lstatSync(real);
    if (walk.isExcluded(real, stats)) return;
    const isOutput = stats.isDirectory()
      ? isStoredResult(real)
      : name.endsWith('.log') || (!walk.hasNoReports && isReport(real));
    if (isOutput) return;
    if (real !== path) walk.onLink(path, real);
    visit(walk, real, stats);
  });
}

/** Visits a path that the software names, and that therefore is never excluded. */
export function visitRoot(walk: FileWalk, path: string): void {
  guarded(walk, path, () => {
    const real = realpathSync.native(path);
    visit(walk, real, lstatSync(real));
  });
}

/** True if permissions keep this user from reading, entering or executing the path. */
export function isInaccessible(path: string): boolean {
  try {
    const stats = lstatSync(path);
    if (stats.isDirectory()) lstatSync(`${path}${sep}.`);
    if (stats.isFile() && (stats.mode & EXECUTE_BITS) === 0) closeSync(openSync(path, 'r'));
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EACCES';
  }
}

function visit(walk: FileWalk, path: string, stats: Stats): void {
  if (walk.seen.has(path)) return;
  if (walk.seen.add(path).size > walk.entriesMax) throw new TooManyFilesError();
  if (stats.isFile()) walk.onFile(path, stats);
  if (stats.isDirectory())
    for (const name of readdirSync(path).sort()) visitChild(walk, path, name);
}

function guarded(walk: FileWalk, path: string, read: () => void): void {
  try {
    read();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return;
    if (error instanceof TooManyFilesError || walk.onUnreadable === undefined) throw error;
    walk.onUnreadable(path);
  }
}
