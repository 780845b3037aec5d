// Each design of a correct replicated store is `valid` with default flags.

import { it } from 'vitest';
import { DEFAULTS, expectValid, runVariants, type Variant } from './matrix.ts';
import { VARIANTS } from './store/switches.ts';

const alone = (Object.keys(VARIANTS) as Variant[])
  .filter((variant) => variant !== 'no-leader')
  .map((variant) => [variant]);

it.each([[], ...alone].map((variants) => [variants]))('is valid with %j', async (variants) =>
  expectValid(await runVariants(variants, DEFAULTS)),
);
