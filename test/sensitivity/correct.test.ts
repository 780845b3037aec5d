// A correct replicated store is `valid`, whatever its design and however the run is set up.

import { describe, expect, it } from 'vitest';
import { nightlyRows } from '../support/tiers.ts';
import { expectValid, runVariants, SETUPS, type Setup, type Variant } from './matrix.ts';

type Cell = readonly [readonly Variant[], Setup];

/** Every variant once, in few runs. */
const COMBINED: readonly (readonly Variant[])[] = [
  ['lagging-replica', 'logs-panic', 'no-quorum-check'],
  ['refuses', 'primary-role'],
  ['redirects', 'witness', 'slow-election'],
];

const cells = COMBINED.flatMap((variants, row) =>
  SETUPS.flatMap((setup, column): readonly Cell[] =>
    row === column ? [[variants, setup]] : nightlyRows([variants, setup]),
  ),
);

describe('a correct store', () => {
  it.each([...cells, ...nightlyRows(...SETUPS.map((setup): Cell => [[], setup]))])(
    'is valid with %j: %s',
    async (variants, setup) => expectValid(await runVariants(variants, setup)),
  );

  it('is unknown if it never elects a leader', async () => {
    const { verdict, description, doubts } = await runVariants(['no-leader'], SETUPS[0]);
    expect(verdict, description).toBe('unknown');
    expect(doubts.map(({ text }) => text).join()).toContain('leader');
  });
});
