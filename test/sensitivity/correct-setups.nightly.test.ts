// The default design of a correct store is `valid` with each setup.

import { describe, it } from 'vitest';
import { expectValid, runVariants, SETUPS } from './matrix.ts';

describe('a correct store', () => {
  it.each(SETUPS.map((setup) => [[], setup] as const))(
    'is valid with %j: %s',
    async (variants, setup) => expectValid(await runVariants(variants, setup)),
  );
});
