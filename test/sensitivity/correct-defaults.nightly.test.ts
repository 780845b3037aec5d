// Each design of a correct replicated store is `valid` with default flags.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { DEFAULTS, expectValid, runVariants, type Variant } from './matrix.ts';
import { VARIANTS } from './store/switches.ts';

const alone = (Object.keys(VARIANTS) as Variant[])
  .filter((variant) => variant !== 'no-leader' && variant !== 'exits-on-stall')
  .map((variant) => [variant]);

it.each([[], ...alone].map((variants) => [variants]))('is valid with %j', async (variants) =>
  expectValid(await runVariants(variants, DEFAULTS)),
);

it('is valid if a node exits after a pause within a sync, and reports that exit and no other', async () => {
  // A pause seldom begins within a sync of normal length. The slow ones stay below the store's limit.
  const targets = { select: 'all' };
  const plan = [
    {
      id: 'f1',
      kind: 'disk',
      at: 3_000,
      until: 8_000,
      targets,
      params: { type: 'slow', syncDelayMs: 100 },
    },
    { id: 'f2', kind: 'pause', at: 5_000, until: 6_000, targets },
  ];
  const file = join(temporaryFolder('pauses'), 'plan.json');
  writeFileSync(file, JSON.stringify(plan));
  const setup = `${DEFAULTS} --plan ${file} --time-limit 15s`;
  const { crashes, ...run } = await runVariants(['exits-on-stall'], setup);
  expect(run.verdict, run.description).toBe('valid');
  expect(new Set(crashes.map(({ reason }) => reason))).toEqual(
    new Set(['exit code 1: fatal error: disk stall detected']),
  );
  const pauses = run.faults.filter(({ kind }) => kind === 'pause').map(({ id }) => id);
  for (const { faults } of crashes) expect(faults.some((id) => pauses.includes(id))).toBe(true);
});
