// How the operations of a run are spread over time, over keys and over kinds.

import type { Random } from '../src/base/random.ts';

/** Plain JSON, part of what decides a run; what is absent is as usual. */
export interface LoadShape {
  /** Operations come about ten at a time, with silence in between. */
  readonly bursts?: true;
  /** Each client waits for its answer and thinks, whatever the others do; no bursts then. */
  readonly closedLoop?: true;
  /** 1: all keys alike; 2: of five keys the first is drawn 45 times in a hundred. */
  readonly keySkew?: number;
  /** Of 100 operations, or parts of transactions, so many are reads. */
  readonly readPercent?: number;
  /** The most operations in one transaction. */
  readonly txnLengthMax?: number;
}

/** The place of a key among `count`. */
export function drawPlace(random: Random, count: number, skew: number): number {
  return skew === 1 ? random.int(count) : Math.floor(count * random.float() ** skew);
}
