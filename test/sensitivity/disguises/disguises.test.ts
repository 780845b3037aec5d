// A flaw must not hide behind the shape of a deployment or its config. Each seed stands for a store and
// a few disguises (combinations.ts), and oracle.ts decides whether its result is right. This file has
// the seeds of a landing, and the nightly files beside it have all 300.
//
// To run any seeds, and print a summary by cause and a folder for each wrong result:
//
//   ORDEAL_TEST_SEEDS=1-50,72 npx tsx test/sensitivity/disguises/survey.ts
//
// The default is all 300, in up to 50 minutes. The build under test is that of this checkout, or the
// one in the folder ORDEAL_TEST_BUILD.

import { describe, expect, it } from 'vitest';
import { combinationOf, DISGUISES, FLAWS, SEEDS, seedsBetween } from './combinations.ts';
import { testSeeds } from './test-seeds.ts';

// Release 0.6.0 had the wrong result for each of these.
describe('a disguised store', () => testSeeds([81, 156, 280, 291]));

it('the nightly seeds put each store in each disguise', () => {
  const pairs = seedsBetween(1, SEEDS)
    .map(combinationOf)
    .flatMap(({ flaw, isCorrect, disguises }) =>
      disguises.map((disguise) => `${isCorrect ? 'correct' : flaw} ${disguise}`),
    );
  const stores = Object.keys(FLAWS).length + 1;
  expect(new Set(pairs).size).toBe(stores * Object.keys(DISGUISES).length);
});
