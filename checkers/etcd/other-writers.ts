// Whether something that a history does not record can explain why it is not linearizable: another
// client, data from before the test, or a lease that expired.

import type { History } from '../../src/history/types.ts';
import { acknowledgedRevisions, type Exchange, highestRevision, stepsOf } from './exchanges.ts';

/** Reports do not record a lease's time to live; etcd's tests ask for two hours. */
const LEASE_TTL_NS = 7200e9;

/**
 * What could explain a violation, as a sentence; null where the violation is certain. `missing`
 * says why clients may be missing from the history, and is null where none is.
 */
export function otherWriters(
  history: History,
  answered: readonly Exchange[],
  missing: string | null,
): string | null {
  const acknowledged = acknowledgedRevisions(answered);
  if (accountsForEverything(answered, acknowledged)) return null;
  if (missing !== null) return missing;
  if (!acknowledged.has(2) && !answered.some(({ response }) => response?.revision === 1)) {
    return 'no response shows that the store was empty at the start, as the model requires';
  }
  const grant = history.find(({ f }) => f === 'lease-grant');
  if (grant !== undefined && (history.at(-1)?.time ?? 0) - grant.time >= LEASE_TTL_NS) {
    return 'the history is long enough for a lease to expire, which the model does not cover';
  }
  return null;
}

/** True where every revision, lease and compaction that was observed has an acknowledged request. */
function accountsForEverything(
  answered: readonly Exchange[],
  acknowledged: ReadonlySet<number>,
): boolean {
  const highest = highestRevision(answered);
  for (let revision = 2; revision <= highest; revision++) {
    if (!acknowledged.has(revision)) return false;
  }
  const granted = new Set<string | null>([null]);
  for (const { request } of answered) {
    if (request.type === 'lease-grant') granted.add(request.lease);
  }
  return answered.every(
    ({ request, response }) =>
      response?.refusal !== 'compacted' &&
      [request, ...stepsOf(request)].every((part) => !('lease' in part) || granted.has(part.lease)),
  );
}
