// How the operations of a run are spread over time, over keys and over kinds.

import type { Random } from '../src/base/random.ts';

/** The load pattern of a run, as plain JSON. Omitted fields use their defaults. */
export interface LoadShape {
  /** Operations arrive in bursts of about ten, with pauses in between. */
  readonly bursts?: true;
  /** Each client independently waits for its response, then pauses. Disables `bursts`. */
  readonly closedLoop?: true;
  /** 1 selects keys uniformly. With 2, the first of five keys is selected 45% of the time. */
  readonly keySkew?: number;
  /** The percentage of operations, or of operations within transactions, that are reads. */
  readonly readPercent?: number;
  /** The maximum number of operations in one transaction. */
  readonly txnLengthMax?: number;
  /** For registers: some keys get one acknowledged write, and every node reads them at the end. */
  readonly writeOnce?: true;
}

/** The place of a key among `count`. */
export function drawPlace(random: Random, count: number, skew: number): number {
  return skew === 1 ? random.int(count) : Math.floor(count * random.float() ** skew);
}
