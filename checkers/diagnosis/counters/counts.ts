// The reads of a counter, each with the bounds that the additions give it.

import type { History, Op } from '../../../src/history/types.ts';
import { failedCalls } from '../../failed-calls.ts';
import { placeOf } from '../occurrence.ts';
import { type Read, replicaReads } from '../replica-reads.ts';
import { SubsetSums } from './additions.ts';

interface Sums {
  readonly up: number;
  readonly down: number;
}

export interface Count extends Read {
  readonly value: number;
  readonly lower: number;
  readonly upper: number;
  /** The increments and the decrements that had begun when the read ended, and did not fail. */
  readonly possible: Sums;
  /** False if no subset of them gives the value. */
  readonly mayBeSum: boolean;
}

export function countsOf(history: History): readonly Count[] {
  const failed = failedCalls(history, 'add');
  const sums = { invoke: { up: 0, down: 0 }, ok: { up: 0, down: 0 } };
  const sumsAt = new Map<Op, Sums>();
  const subsets = new SubsetSums();
  const unreachable = new Set<Op>();
  for (const op of history) {
    if ((op.type !== 'invoke' && op.type !== 'ok') || failed.has(op)) continue;
    if (op.f === 'add') sums[op.type][Number(op.value) < 0 ? 'down' : 'up'] += Number(op.value);
    if (op.f === 'read') sumsAt.set(op, { ...(op.type === 'invoke' ? sums.ok : sums.invoke) });
    if (op.f === 'add' && op.type === 'invoke') subsets.add(Math.abs(Number(op.value)));
    if (op.f !== 'read' || op.type !== 'ok') continue;
    const [value, { up, down }] = [Number(op.value), sums.invoke];
    if (!subsets.mayInclude(Math.min(up - value, value - down))) unreachable.add(op);
  }
  return replicaReads(history).map((read) => {
    const [certain, possible] = [sumsAt.get(read.began) as Sums, sumsAt.get(read.ended) as Sums];
    const [lower, upper] = [certain.up + possible.down, possible.up + certain.down];
    const mayBeSum = !unreachable.has(read.ended);
    return { ...read, value: Number(read.ended.value), lower, upper, possible, mayBeSum };
  });
}

/** How far the count is above its bounds, or below if negative, once they are moved by `offset`. */
export function excessOf({ value, lower, upper }: Count, offset = 0): number {
  return Math.max(0, value - offset - upper) + Math.min(0, value - offset - lower);
}

/** The smallest difference in the direction of `sign` that explains the count. */
export function needs({ value, lower, upper }: Count, sign: number): number {
  return sign > 0 ? value - upper : lower - value;
}

/** The largest such difference. */
export function allows(count: Count, sign: number): number {
  return -needs(count, -sign);
}

/** Whether leaving out additions can move the count in the direction of `sign` to its value. */
export function mayLackAdds({ value, possible: { up, down } }: Count, sign: number): boolean {
  const isWhole = Number.isInteger(value) || !Number.isInteger(up + down);
  return isWhole && (sign < 0 ? up > 0 && value >= down : down < 0 && value <= up);
}

export function describeCount({ ended, value, lower, upper }: Count, offset = 0): string {
  const range = lower === upper ? lower + offset : `${lower + offset} to ${upper + offset}`;
  return `the read ${placeOf(ended)} returned ${value}, expected ${range}`;
}
