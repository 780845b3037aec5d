// Which additions can account for a count that is out of bounds. Amounts are not unique, so a
// difference often fits several hypotheses.

import type { History, Op } from '../../../src/history/types.ts';
import { type Operation, operationsOf } from '../../operations.ts';
import type { Alternatives } from '../occurrence.ts';

/** A count is too high (1) or too low (-1) by an amount between `least` and `most`. */
export interface Difference {
  readonly sign: number;
  readonly least: number;
  readonly most: number;
}

/** Keeps a subset sum to 512 bytes. A larger difference is only compared with the total. */
const EXACT_MAX = 4_096;

export function additionsOf(history: History): readonly Operation[] {
  return operationsOf(history, (f) => f === 'add');
}

/** The ways in which these additions, repeated or refused, give the difference. */
export function extraEffects(adds: readonly Operation[], difference: Difference): Alternatives {
  const { sign, least, most } = difference;
  const repeated = sizesOf(adds, sign, (ended) => ended?.type !== 'fail');
  const refused = sizesOf(
    adds,
    sign,
    (ended) => ended?.type === 'fail' && ended.error?.code !== 'not-sent',
  );
  const fits = (size: number): boolean => least <= size && size <= most;
  // One refused addition is a smaller assumption than several repeated ones.
  const isRepeated = refused.some(fits) ? repeated.some(fits) : hasSum(repeated, difference);
  const total = totalOf(difference, sign);
  return {
    ...(isRepeated && { 'write-applied-twice': `${total} took effect twice` }),
    ...(hasSum(refused, difference) && { 'refused-write-applied': `refused ${total} took effect` }),
  };
}

export function lostEffects(adds: readonly Operation[], difference: Difference): Alternatives {
  const sizes = sizesOf(adds, -difference.sign, (ended) => ended?.type !== 'fail');
  return hasSum(sizes, difference) ? { 'lost-write': lossOf(difference) } : {};
}

export function lossOf(difference: Difference): string {
  return `acknowledged ${totalOf(difference, -difference.sign)} were lost`;
}

/** The events of an addition that offsets a difference. No client has its process. */
export function correction({ index, time }: Op, value: number): readonly [Op, Op] {
  const invoke: Op = { index, time, type: 'invoke', process: -1, f: 'add', value };
  return [invoke, { ...invoke, type: 'ok' }];
}

function totalOf({ least, most }: Difference, sign: number): string {
  return `${sign > 0 ? 'increments' : 'decrements'} that total ${most > least ? 'at least ' : ''}${least}`;
}

function sizesOf(
  adds: readonly Operation[],
  sign: number,
  isWanted: (ended: Op | null) => boolean,
): readonly number[] {
  return adds
    .map(({ began, ended }) => (isWanted(ended) ? sign * Number(began.value) : 0))
    .filter((size) => size > 0);
}

/** The totals of the subsets of a growing list of sizes. */
export class SubsetSums {
  /** Bit n is set if n is a total. Null once a size is not a whole number. */
  #bits: bigint | null = 1n;

  add(size: number): void {
    if (!Number.isInteger(size)) this.#bits = null;
    else if (this.#bits !== null && size <= EXACT_MAX)
      this.#bits = BigInt.asUintN(EXACT_MAX + 1, this.#bits | (this.#bits << BigInt(size)));
  }

  mayInclude(total: number): boolean {
    if (this.#bits === null || total > EXACT_MAX) return true;
    return Number.isInteger(total) && total >= 0 && ((this.#bits >> BigInt(total)) & 1n) === 1n;
  }
}

function hasSum(sizes: readonly number[], { least, most }: Difference): boolean {
  const usable = sizes.filter((size) => size <= most);
  if (most > EXACT_MAX || !usable.every(Number.isInteger))
    return usable.reduce((sum, size) => sum + size, 0) >= least;
  let sums = 1n;
  return usable.some((size) => {
    sums = BigInt.asUintN(Math.floor(most) + 1, sums | (sums << BigInt(size)));
    return sums >> BigInt(Math.ceil(least)) > 0n;
  });
}
