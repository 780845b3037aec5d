// Ranges of keys: whatever the keys are, each is in one range, and every cut leaves something on
// both sides.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  byKey,
  EVERYTHING,
  halfway,
  merge,
  rangesOf,
  sample,
  within,
} from '../../../../systems/job-runner/keys.ts';

const sorted = fc.array(fc.integer({ min: 0, max: 20 })).map((keys) => keys.sort(byKey));

it('merges lists into what sorting all of them gives', async () => {
  await fc.assert(
    fc.property(fc.array(sorted), (lists) => {
      expect(merge(lists)).toEqual(lists.flat().sort(byKey));
    }),
  );
});

it('has each key in one of the ranges, in their order', async () => {
  await fc.assert(
    fc.property(sorted, sorted, fc.integer({ min: 1, max: 6 }), (keys, sampled, count) => {
      const ranges = rangesOf(sampled, count);
      expect(ranges.length).toBeLessThanOrEqual(count);
      expect(ranges.flatMap((range) => within(keys, range))).toEqual(keys);
    }),
  );
});

it('cuts a range so that both halves have something, unless all keys are equal', async () => {
  await fc.assert(
    fc.property(sorted, fc.integer({ min: 2, max: 5 }), (keys, count) => {
      const cut = halfway(sample(keys, count));
      expect(cut === null).toBe(new Set(keys).size < 2);
      if (cut === null) return;
      const halves = [
        { ...EVERYTHING, to: cut },
        { ...EVERYTHING, from: cut },
      ].map((range) => within(keys, range).length);
      expect(Math.min(...halves)).toBeGreaterThan(0);
    }),
  );
});
