// Reduces the digests of any number of files to a listing that is small enough to store.

import type { SlowHash } from '../base/secrets/slow-hash.ts';
import { shortHash } from '../base/short-hash.ts';
import type { Listing } from './types.ts';

/** About 60 kB. A sweep writes its listings again after every run. */
const NAMES_MAX = 1_000;
/** Deeper than the source trees of Java projects. */
const DEPTH_MAX = 16;

export interface Entry {
  readonly name: string;
  readonly digest: string;
  readonly isSensitive?: boolean;
}

export function listingOf(
  entries: readonly Entry[],
  hide: SlowHash,
  depth: number = deepestFitting(entries),
): Listing {
  const groups = new Map<string, Entry[]>();
  for (const entry of entries) {
    const name = cut(entry.name, depth);
    const members = groups.get(name) ?? [];
    members.push(entry);
    groups.set(name, members);
  }
  const digests = [...groups].map(([name, members]) => {
    const lines = members.map((each) => `${each.name.slice(name.length)}\0${each.digest}`);
    const hash = members.some(({ isSensitive }) => isSensitive) ? hide : shortHash;
    return [name, hash(lines.sort().join('\0'))] as const;
  });
  return { depth, digests: Object.fromEntries(digests) };
}

function deepestFitting(entries: readonly Entry[]): number {
  for (let depth = 1; depth < DEPTH_MAX; depth++)
    if (new Set(entries.map(({ name }) => cut(name, depth + 1))).size > NAMES_MAX) return depth;
  return DEPTH_MAX;
}

/** A leading `/` or `../` is not a segment, because it would name no directory. */
function cut(name: string, depth: number): string {
  const segments = name.split('/');
  const end = segments.findIndex((each) => each !== '' && each !== '..') + depth;
  return segments.length > end ? `${segments.slice(0, end).join('/')}/` : name;
}
