// Semaphores: never more holders than permits. Somebody holds a permit for certain from when it was
// told so until it began to give it back, unless its lease may have ended before. These spans are
// open: who gets a permit at the moment at which another gives one back does not hold it beside
// that one.
//
//   o1  acquire ├──┤═══════════════════├─ release
//   o2       acquire ├──┤═════════├─ release
//   o3              acquire ├──┤══════════├─ release       three at once, where the second ends
//
// Counting finds what is certain, and needs neither a model nor a search.

import type { Json } from '../src/base/json.ts';
import type { History } from '../src/history/types.ts';
import type { Anomaly, Checker, CheckResult } from './checker.ts';
import { diagnosable } from './diagnosis/recheck.ts';
import { groupBy } from './group-by.ts';
import { readLockHistory } from './lock-grants.ts';
import { type PermitHold, permitHoldOf } from './permit-holds.ts';

/**
 * Checks that a semaphore never has more holders than permits.
 *
 * Operations: `acquire` takes `{owner, permits}`, where `permits` is the semaphore's capacity, and
 * may return `{leaseMs}`; `release` takes `{owner}`. Finds `too-many-holders`, once per key.
 * Statistics: the number of definite holds, and the maximum number of concurrent holds.
 */
export const permitsChecker: Checker = {
  name: 'permits',
  promise: 'a semaphore never has more holders than permits',
  check: diagnosable(checkPermits, async (history, budget) => {
    const { proposeForLocks } = await import('./diagnosis/locks/propose.ts');
    return proposeForLocks(history, 'permits', budget);
  }),
};

function checkPermits(history: History): CheckResult {
  const locks = readLockHistory(history);
  if (typeof locks === 'string') return { verdict: 'unknown', reason: locks };
  const holds = locks.grants.flatMap(permitHoldOf);
  if (holds.length === 0) {
    return { verdict: 'unknown', reason: 'no client is known to have held a permit' };
  }
  const crowds = [...groupBy(holds, ({ key }) => key).values()].map(largestCrowd);
  const statistics: Json = {
    holds: holds.length,
    'most-at-once': Math.max(...crowds.map(({ length }) => length)),
  };
  const anomalies = crowds.flatMap((crowd) => anomalyOf(crowd));
  return anomalies.length > 0
    ? { verdict: 'invalid', anomalies, statistics }
    : { verdict: 'valid', statistics };
}

/** Those who held one of a semaphore's permits at the moment at which most did. */
function largestCrowd(holds: readonly PermitHold[]): readonly PermitHold[] {
  let largest: readonly PermitHold[] = [];
  let present: readonly PermitHold[] = [];
  for (const hold of [...holds].sort((a, b) => a.from - b.from)) {
    present = [...present.filter(({ until }) => until > hold.from), hold];
    if (present.length > largest.length) largest = present;
  }
  return largest;
}

function anomalyOf(crowd: readonly PermitHold[]): readonly Anomaly[] {
  const [{ key, permits }] = crowd as [PermitHold];
  if (crowd.length <= permits) return [];
  const from = Math.max(...crowd.map((hold) => hold.from));
  const until = Math.min(...crowd.map((hold) => hold.until));
  const owners = crowd.map(({ owner }) => owner).join(', ');
  return [
    {
      kind: 'too-many-holders',
      key,
      summary:
        `${crowd.length} clients held a permit of ${key} at once (the limit is ${permits}): ${owners}, ` +
        `for ${((until - from) / 1e6).toFixed(3)} ms.`,
      ops: crowd.map(({ told }) => told.index).sort((a, b) => a - b),
    },
  ];
}
