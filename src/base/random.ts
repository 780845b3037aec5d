// The only source of randomness. One stream per purpose, so that one more draw in one place shifts
// nothing elsewhere: a stream is named by a path of labels below the run's seed, never by when it
// was made.

import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import type { RandomGenerator } from 'pure-rand/types/RandomGenerator';

/** A deterministic random number generator: the same seed and labels give the same values. */
export interface Random {
  /** Returns an independent stream for `label`. Neither stream's use affects the other. */
  fork(label: string): Random;
  /** Returns a copy that continues from the same state. */
  clone(): Random;
  /** A 32-bit unsigned integer. */
  uint32(): number;
  /** An integer in `[0, bound)`. `bound` must be an integer from 1 to 2^32. */
  int(bound: number): number;
  /** A number in `[0, 1)`, with 53 random bits. */
  float(): number;
  /** True with probability `numerator / denominator`. */
  chance(numerator: number, denominator: number): boolean;
  /** A sample from the exponential distribution with this mean. */
  exponential(mean: number): number;
  /** One of `items`, which must not be empty. */
  pick<T>(items: readonly T[]): T;
  /** Returns a shuffled copy of `items`. */
  shuffle<T>(items: readonly T[]): T[];
}

/** Creates the root random stream of a run. `seed` may be any integer. */
export function createRandom(seed: number): Random {
  return new SeededRandom(rootHash(seed), xoroshiro128plus);
}

/**
 * Lets a run branch: up to a call of `branch` its streams draw what `createRandom` would draw for
 * this seed, from then on something else, which `salt` decides. More calls branch it again.
 */
export interface BranchingRandom {
  readonly root: Random;
  branch(salt: number): void;
}

export function createBranchingRandom(seed: number): BranchingRandom {
  const salts: number[] = [];
  return {
    root: new SeededRandom(
      rootHash(seed),
      (hash) => new BranchingGenerator(salts, 0, xoroshiro128plus(hash)),
    ),
    branch: (salt) => void salts.push(salt),
  };
}

/** A seed for runs that were given none. The one place where the host's entropy is used. */
export function randomSeed(): number {
  return Math.floor(Math.random() * 0x7fffffff);
}

function rootHash(seed: number): number {
  return hashLabel(hashLabel(0x9e3779b9, 'ordeal'), String(seed));
}

/** Stretches a 32-bit hash by a label: FNV-1a over the UTF-16 units, then murmur3's finalizer. */
function hashLabel(hash: number, label: string): number {
  let h = hash ^ 0x811c9dc5;
  for (let i = 0; i < label.length; i++) {
    h = Math.imul(h ^ label.charCodeAt(i), 0x01000193);
  }
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return (h ^ (h >>> 16)) | 0;
}

type CreateGenerator = (hash: number) => RandomGenerator;

class SeededRandom implements Random {
  readonly #hash: number;
  readonly #create: CreateGenerator;
  readonly #generator: RandomGenerator;

  constructor(hash: number, create: CreateGenerator, generator: RandomGenerator = create(hash)) {
    this.#hash = hash;
    this.#create = create;
    this.#generator = generator;
  }

  fork(label: string): Random {
    return new SeededRandom(hashLabel(this.#hash, label), this.#create);
  }

  clone(): Random {
    return new SeededRandom(this.#hash, this.#create, this.#generator.clone());
  }

  uint32(): number {
    return this.#generator.next() >>> 0;
  }

  int(bound: number): number {
    // Rejection keeps the draw uniform: values above the largest multiple of `bound` are drawn
    // again.
    const limit = Math.floor(0x100000000 / bound) * bound;
    let draw = this.uint32();
    while (draw >= limit) draw = this.uint32();
    // Not `%`, which calls into the C library for numbers as large as these.
    return draw - Math.floor(draw / bound) * bound;
  }

  float(): number {
    return ((this.uint32() >>> 5) * 0x4000000 + (this.uint32() >>> 6)) / 0x20000000000000;
  }

  chance(numerator: number, denominator: number): boolean {
    return this.int(denominator) < numerator;
  }

  exponential(mean: number): number {
    return -Math.log(1 - this.float()) * mean;
  }

  pick<T>(items: readonly T[]): T {
    if (items.length === 0) throw new RangeError('pick() needs at least one item');
    return items[this.int(items.length)] as T;
  }

  shuffle<T>(items: readonly T[]): T[] {
    const shuffled = [...items];
    for (let i = shuffled.length - 1; i > 0; i--) {
      const j = this.int(i + 1);
      [shuffled[i], shuffled[j]] = [shuffled[j] as T, shuffled[i] as T];
    }
    return shuffled;
  }
}

/**
 * Takes up each new salt at its next draw. What it draws then depends on where it was, too, so that
 * copies of one stream that had gone different ways do not fall into step.
 */
class BranchingGenerator implements RandomGenerator {
  readonly #salts: readonly number[];
  #taken: number;
  #generator: RandomGenerator;

  constructor(salts: readonly number[], taken: number, generator: RandomGenerator) {
    this.#salts = salts;
    this.#taken = taken;
    this.#generator = generator;
  }

  next(): number {
    while (this.#taken < this.#salts.length) {
      const salt = String(this.#salts[this.#taken++]);
      this.#generator = xoroshiro128plus(hashLabel(this.#generator.next(), salt));
    }
    return this.#generator.next();
  }

  clone(): RandomGenerator {
    return new BranchingGenerator(this.#salts, this.#taken, this.#generator.clone());
  }

  getState(): readonly number[] {
    return this.#generator.getState();
  }
}
