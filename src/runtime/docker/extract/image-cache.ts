// Keeps the extracted files of recently used images, by image id. Several processes may share it.

import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { ownerName, stateOfOwner } from '../../../base/host/owner.ts';
import { LIMITS } from '../../../base/input/limits.ts';
import { readText } from '../../../base/input/read-file.ts';
import type { Unpacked } from './unpack.ts';

export const CACHE_BYTES_MAX = 4 * 1024 ** 3;
export const CACHED_IMAGES_MAX = 8;
/** Under this name, the summary also ends the search of Node.js for an enclosing package. */
const SUMMARY = 'package.json';
const USER_PREFIX = 'user-';

/** Calls `fill` with a new directory, unless the cache has the image. */
export async function cachedImage(
  cache: string,
  id: string,
  fill: (root: string) => Promise<Unpacked>,
): Promise<Unpacked & { readonly root: string }> {
  // An image may contain secrets.
  mkdirSync(cache, { recursive: true, mode: 0o700 });
  const entry = join(realpathSync(cache), id);
  if (!existsSync(entry)) {
    const draft = mkdtempSync(`${entry}-`);
    try {
      markUsed(draft);
      writeFileSync(join(draft, SUMMARY), JSON.stringify(await fill(join(draft, 'root'))));
      renameSync(draft, entry);
    } catch (error) {
      rmSync(draft, { recursive: true, force: true });
      // Another process may have finished first.
      if (!existsSync(entry)) throw error;
    }
  }
  markUsed(entry);
  evict(cache);
  return { ...summaryOf(entry), root: join(entry, 'root') };
}

/** A new marker also updates the entry's time. */
function markUsed(entry: string): void {
  writeFileSync(join(entry, USER_PREFIX + encodeURIComponent(ownerName())), '');
}

function summaryOf(entry: string): Unpacked {
  return JSON.parse(readText(join(entry, SUMMARY), LIMITS.stored));
}

/** Removes abandoned drafts, and the least recently used images that no running process uses. */
function evict(cache: string): void {
  const entries = readdirSync(cache)
    .map((name) => ({
      name,
      usedAt: statSync(join(cache, name), { throwIfNoEntry: false })?.mtimeMs ?? 0,
    }))
    .sort((a, b) => b.usedAt - a.usedAt);
  let bytes = 0;
  for (const [index, { name }] of entries.entries()) {
    const entry = join(cache, name);
    try {
      const isDraft = name.includes('-');
      bytes += isDraft ? 0 : summaryOf(entry).bytes;
      if (!isDraft && index < CACHED_IMAGES_MAX && bytes <= CACHE_BYTES_MAX) continue;
      if (isInUse(entry)) continue;
      // An interrupted removal must not leave a partial image under its id.
      renameSync(entry, `${entry}-old`);
      rmSync(`${entry}-old`, { recursive: true, force: true });
    } catch {
      // Another process is removing or renaming the same entry.
    }
  }
}

function isInUse(entry: string): boolean {
  const names = readdirSync(entry);
  const owners = names
    .filter((name) => name.startsWith(USER_PREFIX))
    .map((name) => decodeURIComponent(name.slice(USER_PREFIX.length)));
  // A new draft has no marker yet.
  return names.length === 0 || owners.some((owner) => stateOfOwner(owner) === 'alive');
}
