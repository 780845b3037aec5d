// Compares the version that a run tested with the versions that its finding is about.

import type { JsonObject } from '../base/json.ts';
import type { RunResults } from '../results/run.ts';

/** A sentence if the version is known and is not among the finding's; otherwise null. */
export function versionMismatch(
  { versions = [] }: { readonly versions?: readonly string[] },
  version: string | null,
): string | null {
  if (!version || versions.length === 0) return null;
  // 10.11.6 includes 10.11.6-MariaDB, but not 10.11.60.
  const includes = (each: string): boolean =>
    version.startsWith(each) && !/^\d/.test(version.slice(each.length));
  if (versions.some(includes)) return null;
  return `the finding is for ${versions.join(', ')}, but this run used ${version}`;
}

/** The version that the nodes report; null if none does. */
export function versionOf(nodes: RunResults['nodes']): string | null {
  const versions = Object.values(nodes).map(
    (node) => (node?.['details'] as JsonObject | undefined)?.['version'],
  );
  return versions.find((each) => typeof each === 'string') ?? null;
}
