// A correct replicated store is `valid`, whatever its design and however the run is set up.

import { describe, expect, it } from 'vitest';
import { expectValid, runVariants, SETUPS } from './matrix.ts';
import { coveringCells } from './variant-cells.ts';

describe('a correct store', () => {
  it.each(coveringCells)('is valid with %j: %s', async (variants, setup) =>
    expectValid(await runVariants(variants, setup)),
  );

  it('is unknown if it never elects a leader', async () => {
    const { verdict, description, doubts } = await runVariants(['no-leader'], SETUPS[0]);
    expect(verdict, description).toBe('unknown');
    expect(doubts.map(({ text }) => text).join()).toContain('leader');
  });
});
