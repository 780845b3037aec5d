// Who gets the next request, by the promise of each scheme.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createRandom } from '../../../../src/base/random.ts';
import { type Backend, choose } from '../../../../systems/load-balancer/schemes.ts';

const backendsOf = (numbers: readonly number[], name: 'open' | 'weight'): readonly Backend[] =>
  numbers.map((number, place) => {
    return { id: `n${place}`, weight: 1, open: 0, turns: 0, [name]: number };
  });

const several = (minimum: number) =>
  fc.array(fc.integer({ min: minimum, max: 6 }), { minLength: 2, maxLength: 7 });

describe('choose', () => {
  it('weighted: nobody is ever a whole turn away from its part', async () => {
    await fc.assert(
      fc.property(several(1), (weights) => {
        const backends = backendsOf(weights, 'weight');
        const all = weights.reduce((sum, weight) => sum + weight, 0);
        for (let turn = 1; turn <= 3 * all; turn++) {
          choose('weighted', backends, createRandom(1)).turns++;
          for (const { turns, weight } of backends) {
            expect(Math.abs(turns - (turn * weight) / all)).toBeLessThan(1);
          }
        }
      }),
    );
  });

  it('least-connections: nobody has fewer', async () => {
    await fc.assert(
      fc.property(several(0), fc.integer(), (open, seed) => {
        const chosen = choose('least-connections', backendsOf(open, 'open'), createRandom(seed));
        expect(chosen.open).toBe(Math.min(...open));
      }),
    );
  });

  it('two-choices: never the one who has most', async () => {
    await fc.assert(
      fc.property(several(0), fc.integer(), (open, seed) => {
        const most = Math.max(...open);
        fc.pre(open.indexOf(most) === open.lastIndexOf(most));
        const chosen = choose('two-choices', backendsOf(open, 'open'), createRandom(seed));
        expect(chosen.open).toBeLessThan(most);
      }),
    );
  });
});
