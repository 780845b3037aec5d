// So many operations a second, at random moments. Counterpart: jepsen.generator/stagger (uniform
// gaps).

import { assert } from '../base/errors.ts';
import type { Random } from '../base/random.ts';
import type { Generator } from './generator.ts';
import { paced } from './paced.ts';

/**
 * The distribution of the gaps between operations.
 * - `uniform`: from 0 to twice the mean, as in Jepsen.
 * - `exponential`: a Poisson process, like many independent users. More bursts and longer pauses.
 * - `bursts`: nine gaps in ten are a tenth as long, and the tenth gap makes up the difference.
 */
export type Gaps = 'uniform' | 'exponential' | 'bursts';

/** The rate and timing of operations. */
export interface StaggerOptions {
  readonly random: Random;
  /** Operations per second over all threads, greater than 0. Null for no limit. */
  readonly rate: number | null;
  readonly gaps: Gaps;
}

/** Spreads the operations of `generator` over time, at an average of `rate` per second. */
export function stagger(options: StaggerOptions, generator: Generator): Generator {
  return staggerAtSpeed(options, generator);
}

/** As `stagger`, with a factor of the rate that may change at any time. */
export function staggerAtSpeed(
  options: StaggerOptions,
  generator: Generator,
  speed: () => number = () => 1,
): Generator {
  const { random, rate, gaps } = options;
  if (rate === null) return generator;
  assert(rate > 0 && Number.isFinite(rate), 'a rate must be a positive number');
  const mean = (): number => 1e9 / (rate * speed());
  switch (gaps) {
    case 'uniform':
      return paced(random, (draws) => Math.floor(draws.float() * 2 * mean()), generator);
    case 'exponential':
      return paced(random, (draws) => Math.floor(draws.exponential(mean())), generator);
    case 'bursts':
      return paced(random, (draws) => Math.floor(drawBurstGap(draws, mean())), generator);
  }
}

function drawBurstGap(random: Random, mean: number): number {
  return random.exponential(random.chance(9, 10) ? mean / 10 : mean * 9.1);
}
