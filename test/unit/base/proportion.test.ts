import { describe, expect, it } from 'vitest';
import { intervalOf, intervalText } from '../../../src/base/proportion.ts';

describe('the 95 % interval of a share', () => {
  // As R's binom.confint(…, methods = 'wilson') has them.
  it.each([
    [0, 10, 0, 0.2775],
    [1, 10, 0.0179, 0.4042],
    [7, 10, 0.3968, 0.8922],
    [10, 10, 0.7225, 1],
    [50, 100, 0.4038, 0.5962],
  ])('of %i in %i', (hits, of, low, high) => {
    const [least, most] = intervalOf({ hits, of });
    expect(least).toBeCloseTo(low, 4);
    expect(most).toBeCloseTo(high, 4);
  });

  it('says nothing where nothing was tried', () => {
    expect(intervalOf({ hits: 0, of: 0 })).toEqual([0, 1]);
  });

  it('reads in whole per cent', () => {
    expect(intervalText({ hits: 7, of: 10 })).toBe('(95 %: 40–89 %)');
  });
});
