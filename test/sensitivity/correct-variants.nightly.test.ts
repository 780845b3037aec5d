// The designs of correct.test.ts are `valid` with the remaining setups.

import { describe, it } from 'vitest';
import { expectValid, runVariants } from './matrix.ts';
import { otherCells } from './variant-cells.ts';

describe('a correct store', () => {
  it.each(otherCells)('is valid with %j: %s', async (variants, setup) =>
    expectValid(await runVariants(variants, setup)),
  );
});
