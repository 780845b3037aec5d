// Fencing: tokens grow with every grant, and what they protect never goes back.
//
// Of the grants (see lock-grants.ts), for each lock: no token twice, and a later grant has a larger
// one. One is later where it was asked for after the other was told; or where both were released
// with success, which shows that each was held from when it was told until then, and the one ended
// before the other was told.
//
// Of the store: `write` {token, value}, `read` ok {token, value} or null. Values are written once.
// Under one token writes take effect in the order in which their holder made them. So every write
// has a rank, (token, turn), and what the store holds may only rise. That is linearizability, made
// easy by the ranks:
//
//   order by rank; each operation takes effect at the earliest moment that is possible after all
//   before it; where that is later than its end, an operation of no higher rank began too late
//
// A write that is indeterminate counts where it was read.

import type { Json } from '../src/base/json.ts';
import type { History } from '../src/history/types.ts';
import type { Anomaly, Checker, CheckResult } from './checker.ts';
import { diagnosable } from './diagnosis/recheck.ts';
import { type Access, byRank, overtakenWrites, readStore } from './fenced-store.ts';
import { tokenAnomalies } from './fencing-tokens.ts';
import { readLockHistory } from './lock-grants.ts';
import { type OpNames, opNames } from './op-names.ts';

/**
 * Checks a lock's fencing tokens.
 *
 * Operations: `acquire`, `extend`, `enqueue`, `await` and `release` take `{owner}` and return
 * `{token}`; `write` of `{token, value}` and `read` access the protected resource. Finds
 * `token-reused`, `token-not-grown`, `older-token-accepted`, `lost-write` and `unwritten-value`.
 * Statistics: the number of grants, protected writes and reads checked.
 */
export const fencingChecker: Checker = {
  name: 'fencing',
  needsCompleteRun: false,
  promise:
    'fencing tokens increase with every grant, and no write with an older token follows one with a newer token',
  check: diagnosable(checkFencing, async (history, budget) => {
    const { proposeForLocks } = await import('./diagnosis/locks/propose.ts');
    return proposeForLocks(history, 'fencing', budget);
  }),
};

function checkFencing(history: History): CheckResult {
  const nameOf = opNames(history);
  const locks = readLockHistory(history);
  if (typeof locks === 'string') return { verdict: 'unknown', reason: locks };
  const told = locks.grants.filter(({ token }) => token !== null);
  const { byKey, problem } = readStore(history, nameOf);
  if (problem !== null) return { verdict: 'unknown', reason: problem };
  const stores = [...byKey.values()];
  const anomalies = [
    ...tokenAnomalies(told),
    ...stores.flatMap(({ accesses, strange }) => [...strange, ...judgeStore(accesses, nameOf)]),
  ];
  const all = stores.flatMap(({ accesses }) => accesses);
  const statistics: Json = {
    grants: told.length,
    writes: all.filter(({ isWrite }) => isWrite).length,
    reads: all.filter(({ isWrite }) => !isWrite).length,
  };
  return anomalies.length > 0
    ? { verdict: 'invalid', anomalies, statistics }
    : { verdict: 'valid', statistics };
}

/** The first write and the first read that began after an access of a higher rank had ended. */
function judgeStore(accesses: readonly Access[], nameOf: OpNames): Anomaly[] {
  const ordered = accesses.toSorted(byRank);
  const first = firstLate(ordered, () => true, nameOf);
  if (first === null) return [];
  // Reading a write that was accepted too late is not a second anomaly.
  const overtaken = overtakenWrites(ordered);
  const isOtherKind = ({ isWrite, turn }: Access): boolean =>
    first.kind === 'lost-write' ? isWrite : !isWrite && !overtaken.has(turn);
  const second = firstLate(ordered, isOtherKind, nameOf);
  return second === null ? [first] : [first, second];
}

function firstLate(
  ordered: readonly Access[],
  isWanted: (access: Access) => boolean,
  nameOf: OpNames,
): Anomaly | null {
  let latest: Access | null = null;
  for (const access of ordered) {
    if (latest !== null && latest.from > access.until) return anomalyOf(access, latest, nameOf);
    if (isWanted(access) && (latest === null || access.from > latest.from)) latest = access;
  }
  return null;
}

/**
 * `low` has the higher place in the order, or the same, and was over before `late`, of a lower one,
 * began.
 */
function anomalyOf(high: Access, late: Access, nameOf: OpNames): Anomaly {
  const ops = [high.op.index, late.op.index].sort((a, b) => a - b);
  const key = late.op.key ?? '';
  const [what, before] = [accessText(late, nameOf), accessText(high, nameOf)];
  if (late.isWrite) {
    const kind = 'older-token-accepted';
    const summary = `${what} was accepted by ${key}, although ${before} completed before it began.`;
    return { kind, key, summary, ops };
  }
  const summary = `${what} of ${key} did not see ${before}, which completed before it began.`;
  return { kind: 'lost-write', key, summary, ops };
}

function accessText({ isWrite, token, op }: Access, nameOf: OpNames): string {
  const what = isWrite ? 'a write' : 'a read';
  return token === Number.NEGATIVE_INFINITY
    ? `an empty read (${nameOf(op.index)})`
    : `${what} with token ${token} (${nameOf(op.index)})`;
}
