// How much a test does in each tier. vitest.config.ts sets the tier; CONTRIBUTING.md describes it.

import { describe, it } from 'vitest';

const DIVISORS = { fast: 16, full: 8, nightly: 1 };

/** Without vitest.config.ts, as in mutation testing, nothing is scaled down. */
export const tier = (process.env['ORDEAL_TEST_TIER'] ?? 'nightly') as keyof typeof DIVISORS;

/**
 * The number of seeds or random cases for this tier, given the number for the nightly tier. Pass
 * `minimum` when the test needs that many to reach every outcome that it asserts.
 */
export function scaled(count: number, minimum = 1): number {
  return Math.max(Math.ceil(count / DIVISORS[tier]), Math.min(minimum, count));
}

const unregistered = Object.assign(() => undefined, { each: () => () => undefined });

/**
 * Like `it`, for a test that is too slow for the fast tier and has no count to scale. The fast tier
 * does not register it, so that "skipped" always means that something is missing on the machine.
 */
export const slowTest = (tier === 'fast' ? unregistered : it) as typeof it;

/** Like `describe`, for a group of slow tests only: vitest fails a group that has no test. */
export const slowDescribe = (tier === 'fast' ? unregistered : describe) as typeof describe;

/** Like `it`, for a slow end-to-end test whose logic a faster test covers. */
export const nightlyTest = (tier === 'nightly' ? it : unregistered) as typeof it;

/** Rows of a table that only the nightly tier runs. */
export function nightlyRows<Row>(...rows: Row[]): readonly Row[] {
  return tier === 'nightly' ? rows : [];
}

/** An evenly spread share of the rows of a table, as `scaled` counts it. */
export function scaledRows<Row>(rows: readonly Row[]): readonly Row[] {
  const step = Math.ceil(rows.length / scaled(rows.length, tier === 'fast' ? 1 : 2));
  return rows.filter((_, index) => index % step === 0);
}

/** The rows of a table for this tier: the first in the fast tier, and all in the others. */
export function firstOrAll<Row>(rows: readonly Row[]): readonly Row[] {
  return tier === 'fast' ? rows.slice(0, 1) : rows;
}
