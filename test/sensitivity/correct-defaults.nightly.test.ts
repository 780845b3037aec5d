// Each design of a correct replicated store is `valid` with default flags.

import { expect, it } from 'vitest';
import { DEFAULTS, expectValid, runVariants, type Variant } from './matrix.ts';
import { VARIANTS } from './store/switches.ts';

const alone = (Object.keys(VARIANTS) as Variant[])
  .filter((variant) => variant !== 'no-leader' && variant !== 'exits-on-stall')
  .map((variant) => [variant]);

it.each([[], ...alone].map((variants) => [variants]))('is valid with %j', async (variants) =>
  expectValid(await runVariants(variants, DEFAULTS)),
);

it('is valid if a node exits after a pause within a sync, and reports that exit and no other', async () => {
  const { crashes, ...run } = await runVariants(['exits-on-stall'], DEFAULTS);
  expectValid(run);
  expect(new Set(crashes.map(({ reason }) => reason))).toEqual(
    new Set(['exit code 1: fatal error: disk stall detected']),
  );
  const pauses = run.faults.filter(({ kind }) => kind === 'pause').map(({ id }) => id);
  for (const { faults } of crashes) expect(faults.some((id) => pauses.includes(id))).toBe(true);
});
