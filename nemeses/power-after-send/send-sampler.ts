// Chooses the message after which a node loses power. The chance of a message grows with the time
// since the last one of its type, so a vote is as likely a target as a thousand appends together.

import type { Random } from '../../src/base/random.ts';

/** The mean wait for a frequent type that is always sent with unsynced writes. */
const WAIT_MS = 200;
const GAP_MS_MAX = 2_000;
/** Below 1, so that the first rare message of an election does not hide the later ones. */
const CHANCE_MAX = 0.6;
/** A sender with a clean disk may have failed to write at all. */
const SYNCED_WEIGHT = 0.01;
/** A type that is only sometimes unsynced mostly overlaps the writes of other requests. */
const UNSYNCED_WEIGHT_MIN = 0.15;

interface Tally {
  count: number;
  lastMs: number;
}

export class SendSampler {
  readonly #random: Random;
  readonly #startMs: number;
  readonly #types = new Map<string, { readonly synced: Tally; readonly unsynced: Tally }>();

  constructor(random: Random, startMs: number) {
    this.#random = random;
    this.#startMs = startMs;
  }

  /** Takes every message, and returns whether it is a target. */
  sample(type: string, isUnsynced: boolean, nowMs: number): boolean {
    const tallies = this.#types.get(type) ?? {
      synced: { count: 0, lastMs: this.#startMs },
      unsynced: { count: 0, lastMs: this.#startMs },
    };
    this.#types.set(type, tallies);
    const { synced, unsynced } = tallies;
    const own = isUnsynced ? unsynced : synced;
    const gapMs = Math.min(GAP_MS_MAX, nowMs - own.lastMs);
    own.count++;
    own.lastMs = nowMs;
    const share = unsynced.count / (unsynced.count + synced.count);
    const weight = isUnsynced ? Math.max(UNSYNCED_WEIGHT_MIN, share * share) : SYNCED_WEIGHT;
    return this.#random.float() < Math.min(CHANCE_MAX, (weight * gapMs) / WAIT_MS);
  }
}
