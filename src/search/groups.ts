// Groups the seeds of a search that are not valid.

import type { Gated, Policy } from '../verdict/gate.ts';
import { worstFirst } from '../verdict/status.ts';
import { gateSeed } from './outcome.ts';
import { failureNameOf, type SeedResult } from './seed-job.ts';

/** Seeds that failed in the same way. `name`, `cause` and `text` are those of the first. */
export interface Group extends Pick<Gated, 'status' | 'cause' | 'id' | 'text'> {
  readonly name: string;
  readonly verdict: SeedResult['verdict'];
  readonly results: readonly SeedResult[];
}

/**
 * Sorted by status, and then by size. A seed is grouped by the cause of its status, so that a new
 * violation gets its own group and stored run, even if it only occurs beside an accepted one.
 */
export function groupResults(results: readonly SeedResult[], policy: Policy): readonly Group[] {
  const groups = new Map<string, Group & { readonly results: SeedResult[] }>();
  for (const result of results) {
    const { verdict } = result;
    if (verdict === 'valid') continue;
    const { status, cause, id, text } = gateSeed(result, policy);
    const name =
      verdict === 'unknown'
        ? failureNameOf(result)
        : `${status === 'unknown' ? 'unknown: ' : ''}${cause}`;
    const key = `${status} ${id ?? name}`;
    const group = groups.get(key) ?? {
      name,
      verdict,
      status,
      cause,
      ...(id && { id }),
      text,
      results: [],
    };
    groups.set(key, group);
    group.results.push(result);
  }
  const bySize = [...groups.values()].sort((a, b) => b.results.length - a.results.length);
  return worstFirst(bySize, ({ status }) => status);
}
