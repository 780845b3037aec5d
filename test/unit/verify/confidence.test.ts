import { expect, it } from 'vitest';
import { confidenceAfter, lacksRate, rateOf, trialsFor } from '../../../src/verify/confidence.ts';
import { runSpec } from '../../support/run-spec.ts';

it.each([
  [0, 0, 19, 99],
  [3, 12, 13, 25],
  [2, 3, 5, 11],
  [4, 4, 3, 4],
  [0, 10, 209, 1089],
])('after %i failures in %i trials, needs %i for 0.95 and %i for 0.99', (hits, of, ...needed) => {
  expect([0.95, 0.99].map((level) => trialsFor(level, { hits, of }))).toEqual(needed);
});

it('agrees with a numerical integration over all rates', () => {
  const rates = Array.from({ length: 1_000 }, (_, index) => (index + 0.5) / 1_000);
  const weight = (misses) => rates.reduce((sum, p) => sum + p ** 3 * (1 - p) ** misses, 0);
  expect(confidenceAfter(7, { hits: 3, of: 12 })).toBeCloseTo(1 - weight(9 + 7) / weight(9), 5);
});

it.each([0, 2, 3, 12])('rarely calls a rate of 1/4 gone, after measuring %i trials', (of) => {
  const choose = (n, k) => (k === 0 ? 1 : (choose(n - 1, k - 1) * n) / k);
  let wrong = 0;
  for (let hits = 0; hits <= of; hits++)
    wrong += choose(of, hits) * 0.25 ** hits * 0.75 ** (of - hits + trialsFor(0.95, { hits, of }));
  expect(wrong).toBeLessThan(0.06);
});

it('adds up real measurements, but counts the same seeds once', () => {
  const measurements = [1, 2].map((hits) => ({ source: 'verify', hits, of: 5 }));
  const rateOn = (runtime) => rateOf({ measurements, spec: runSpec({ runtime }) });
  expect(rateOn('docker')).toEqual({ hits: 3, of: 10 });
  expect(rateOn('sim')).toEqual({ hits: 2, of: 5 });
});

it('assumes no rate after a search or failed attempts, until the finding has recurred', () => {
  const lacks = (profile, hits, of) =>
    lacksRate({ measurements: [{ source: 'verify', hits, of }], spec: runSpec({ profile }) });
  expect([lacks('swarm', 0, 0), lacks('swarm', 0, 9), lacks('swarm', 1, 9)]).toEqual([
    true,
    true,
    false,
  ]);
  expect([lacks(null, 0, 0), lacks(null, 0, 9), lacks(null, 1, 9)]).toEqual([false, true, false]);
});

it('uses the lower rate that was measured after a partial fix', () => {
  const measurements = [
    { source: 'shrink', hits: 6, of: 6 },
    { source: 'verify', hits: 1, of: 12 },
  ];
  expect(rateOf({ measurements, spec: { runtime: 'process' } })).toEqual({ hits: 1, of: 12 });
});
