// The fewest of some transactions that still contradict each other by themselves.

import type { History } from '../../../src/history/types.ts';
import type { Verdict } from '../../checker.ts';
import { smallestSet } from '../../smallest-set.ts';
import { isOver } from '../limit.ts';
import type { Model } from '../models.ts';
import type { Judges } from './judges.ts';
import { longestReaders, type Pair, Parts, pairsOf } from './part.ts';

export interface SmallestPart {
  readonly pairs: readonly Pair[];
  /** Their events, with the reads that tell something of them. */
  readonly part: History;
  /** Whether no contradiction is left when any one of them is taken out. */
  readonly isSmallest: boolean;
}

/** Parts that are judged, at most. */
const PARTS_MAX = 399;
/** The work of copying a transaction into a part, in the units of an allowance. */
const TRANSACTION_WORK = 50;

/** `ops` are the numbers of transactions that contradict each other, with some to spare. */
export function smallestPart(
  ops: readonly number[],
  model: Model,
  { judge, pulse, eventsFor, initialValue = null }: Judges,
): SmallestPart {
  const history = eventsFor(ops);
  let all = pairsOf(history, ops);
  let parts = new Parts(history, all, initialValue);
  const judgePart = (some: readonly Pair[]): Verdict => {
    if (isOver(pulse) || isOver(pulse, TRANSACTION_WORK * some.length)) return 'unknown';
    const part = parts.of(some);
    // Where nothing completed, nothing can be wrong.
    return part.some(({ type }) => type === 'ok') ? judge(part, model).verdict : 'valid';
  };
  if (judgePart(all) === 'valid') {
    // Who else wrote what they wrote or read belongs to it, as it may have been read from, too; and
    // who saw in which order they wrote.
    all = pairsOf(history, [...ops, ...parts.writers, ...longestReaders(history, all)]);
    parts = new Parts(history, all, initialValue);
  }
  const { kept, isSmallest } =
    judgePart(all) === 'invalid'
      ? smallestSet(all, PARTS_MAX, judgePart)
      : { kept: all, isSmallest: false };
  return { pairs: kept, part: parts.of(kept), isSmallest };
}
