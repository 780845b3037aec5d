// Explains the accesses to a fenced store that began after one of a higher rank had ended.

import type { History } from '../../../src/history/types.ts';
import { type Access, byRank, overtakenWrites, readStore } from '../../fenced-store.ts';
import { opNames } from '../../op-names.ts';
import { placeOf } from '../occurrence.ts';
import type { LockEdits } from './edits.ts';

export function explainStore(history: History, edits: LockEdits): void {
  for (const { accesses } of readStore(history, opNames(history)).byKey.values()) {
    const late = lateAccesses(accesses);
    const overtaken = overtakenWrites(accesses.toSorted(byRank));
    const accepted = new Set(
      [...late.keys()].flatMap(({ isWrite, turn }) => (isWrite ? turn : [])),
    );
    const reads = accesses.filter(({ isWrite }) => !isWrite).sort((a, b) => a.from - b.from);
    const lastRead = new Map(reads.map(({ turn, from }) => [turn, from]));
    const [secondLast, last] = [reads.at(-2), reads.at(-1)];
    for (const [access, newer] of late) {
      const { op, isWrite, token, turn, until } = access;
      const evidence = `the ${op.f} ${placeOf(op)} began after the ${newer.op.f} with token ${newer.token} ${placeOf(newer.op)}`;
      const old = `the store accepted a write with the outdated token ${token}`;
      // The writes of one holder have the same token, so fencing does not order them.
      if (isWrite && token === newer.token) accepted.delete(turn);
      else if (isWrite) edits.assume({ 'outdated-token-accepted': old }, evidence, [newer.op, op]);
      else if (!accepted.has(turn)) {
        const hasReturned = (lastRead.get(newer.turn) ?? 0) > until;
        const isGone = [secondLast, last].every((read) => read && late.get(read) === newer);
        const causes = {
          'outdated-token-accepted':
            !hasReturned && token < newer.token && overtaken.has(turn) && old,
          'lost-write': !hasReturned && `a write with token ${newer.token} was lost`,
          'stale-read': (hasReturned || !isGone) && 'a read was stale',
        };
        edits.assume(causes, `${evidence}, but returned an older value`, [newer.op, op]);
        edits.makeIndeterminate({ completion: op });
      }
    }
    for (const { op, turn } of accesses)
      if (accepted.has(turn) && op.type === 'ok') edits.makeIndeterminate({ completion: op });
  }
}

/** Each with the access of the highest rank that had ended before it. */
function lateAccesses(accesses: readonly Access[]): ReadonlyMap<Access, Access> {
  const pending = accesses.toSorted((a, b) => b.until - a.until);
  const late = new Map<Access, Access>();
  let highest: Access | undefined;
  for (const access of accesses.toSorted((a, b) => a.from - b.from)) {
    while ((pending.at(-1)?.until ?? Infinity) < access.from) {
      const ended = pending.pop() as Access;
      if (highest === undefined || byRank(ended, highest) > 0) highest = ended;
    }
    if (highest !== undefined && byRank(highest, access) > 0) late.set(access, highest);
  }
  return late;
}
