// A read is stale if it returns an earlier state of the list than the one known when it began.

import type { TransactionTable } from '../../elle/transactions.ts';
import type { Hypothesis } from '../hypotheses.ts';
import type { Split } from './divergence.ts';
import type { Assumption } from './edits.ts';
import { evidenceOf, keyOf, nameOf, valuesOf } from './evidence.ts';
import { earliestKnown, type Lineage } from './lineage.ts';
import { type Append, elementsOf, type Observations, type Read } from './observations.ts';

/** `isGone` is true of the appends whose absence is not due to staleness. */
export function staleReads(
  seen: Observations,
  list: Lineage,
  isGone: (append: Append) => boolean,
  splits: readonly Split[],
): Assumption[] {
  const { trunk, forks } = list;
  const unread = list.appends.filter(({ lastRead }) => lastRead === undefined);
  const remaining = [...trunk, ...unread].filter((append) => !isGone(append));
  const [ofTrunk, ofRemaining] = [earliestKnown(trunk), earliestKnown(remaining)];
  const remainingBefore = [0];
  for (const one of trunk) remainingBefore.push(remainingBefore.at(-1)! + (isGone(one) ? 0 : 1));
  return list.reads.flatMap((read) => {
    if (forks.get(read)?.coexists) return [];
    const { length } = forks.has(read)
      ? elementsOf(read.state).filter((append) => list.isOnTrunk.has(append))
      : read.state;
    const isMissed = (append: Append | undefined): append is Append =>
      append !== undefined && append.knownAt < read.invoked;
    // If the element is read again later, it was not lost at this time, whatever happens afterwards.
    const returns = isMissed(ofTrunk[length]) && trunk[length]!.lastRead!.invoked > read.completed;
    const missed = [
      ofRemaining[remainingBefore[length]!],
      returns ? ofTrunk[length] : undefined,
    ].find(isMissed);
    if (missed === undefined) return [];
    seen.spend(splits.length);
    const isSplit = splits.some(
      ({ node, from, until }) =>
        node === read.node && from < read.completed && missed.knownAt < until,
    );
    const others: Hypothesis[] = returns ? [] : ['lost-write'];
    if (isSplit) others.push('diverged-nodes');
    return [staleRead(seen.table, read, missed, others)];
  });
}

function staleRead(
  table: TransactionTable,
  read: Read,
  missed: Append,
  others: readonly Hypothesis[],
): Assumption {
  const witness = missed.knownAt === missed.completed ? missed : missed.firstRead!;
  const value = valuesOf(table, [missed]);
  return {
    hypotheses: ['stale-read', ...others],
    assumption:
      `the read of ${keyOf(table, read)} by ${nameOf(table, read)} was stale` +
      `${others.includes('lost-write') ? ', or an append was lost' : ''}: it lacks ${value}, which ` +
      `${nameOf(table, witness)} had already ${witness === missed ? 'appended' : 'read'}`,
    isUnacknowledged: !missed.isAcknowledged && others.includes('lost-write'),
    ...evidenceOf(table, read, missed, witness),
    edits: [{ kind: 'backdate', txn: read.txn, before: missed.knownAt }],
  };
}
