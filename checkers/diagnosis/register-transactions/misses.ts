// Finds the reads that returned a version although a newer one was known when they began.

import { firstPosition } from '../../../src/history/recorded-history.ts';
import type { Observations } from '../lists/observations.ts';
import type { Read, Register, Version } from './versions.ts';

/** The reads that missed one version. */
export interface Miss {
  readonly missed: Version;
  /** All returned the same version. In the order of invocation, and never empty. */
  readonly reads: readonly Read[];
  /** False if the two writes were concurrent, so that either may be the newer one. */
  readonly isCertain: boolean;
}

export function missesOf(seen: Observations, { versions, reads }: Register): Miss[] {
  const misses: Miss[] = [];
  const initial = reads.filter(({ version }) => version === undefined);
  for (const missed of versions) {
    const late = readsAfter(initial, missed.knownAt);
    if (late.length === 0) break;
    seen.spend(late.length);
    misses.push({ missed, reads: late, isCertain: true });
  }
  for (const [at, earlier] of versions.entries()) {
    const until = earlier.lastRead?.invoked ?? -1;
    for (let next = at + 1; (versions[next]?.knownAt ?? Infinity) < until; next++) {
      const miss = missBetween(seen, earlier, versions[next]!);
      if (miss !== undefined) misses.push(miss);
    }
  }
  return misses;
}

/** `first` was known before `second`, and was still read afterwards. */
function missBetween(seen: Observations, first: Version, second: Version): Miss | undefined {
  const forward = { missed: second, reads: readsAfter(first.reads, second.knownAt) };
  const backward = { missed: first, reads: readsAfter(second.reads, first.knownAt) };
  seen.spend(1 + forward.reads.length + backward.reads.length);
  if (first.knownAt < second.invoked || buildsOn(seen, second, first))
    return { ...forward, isCertain: true };
  // Otherwise `second` may have been overwritten in time, whatever it built on.
  if (backward.reads.length === 0) return undefined;
  const isFewer = backward.reads.length < forward.reads.length;
  return { ...(isFewer ? backward : forward), isCertain: false };
}

/** Whether a chain of transactions that each read and then wrote the key leads from `old` to `version`. */
export function buildsOn(seen: Observations, version: Version, old: Version | undefined): boolean {
  // An invalid history can have a cycle of such transactions.
  const visited = new Set<Version>();
  let at: Version | undefined = version;
  for (; at?.base !== undefined && !visited.has(at); at = at.base.version) {
    if (at.base.version === old) return true;
    if (at.completed < (old?.invoked ?? -1)) break;
    visited.add(at);
    seen.spend(1);
  }
  return false;
}

/** `reads` are in the order of invocation. */
export function readsAfter(reads: readonly Read[], time: number): readonly Read[] {
  return reads.slice(firstPosition(reads.length, (at) => reads[at]!.invoked > time));
}
