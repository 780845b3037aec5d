// The checker of crowds against the definition: two fetches for one within the time of a lease.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { herdChecker } from '../../../checkers/herd.ts';
import { agree, budget, operations, small, taking } from './small-histories.ts';

type Told = { readonly leaseMs: number; readonly fetches: readonly (readonly [string, number])[] };

const fetches = fc.array(fc.tuple(fc.constantFrom('a', 'b'), small), { maxLength: 4 });
const told = fc.record({ leaseMs: fc.integer({ min: 1, max: 2 }), fetches });

const isCrowd = ({ leaseMs, fetches }: Told): boolean =>
  fetches.some(([by, at], place) =>
    fetches.some(
      ([other, then], turn) => turn !== place && other === by && Math.abs(then - at) < leaseMs,
    ),
  );

it('finds two who fetch what one could', async () => {
  await agree(herdChecker, operations(taking('fetches', told)), (done) =>
    done.some(({ type, value }) => type === 'ok' && isCrowd(value as Told)),
  );
});

it('judges nothing that it cannot read', async () => {
  const value = { leaseMs: 100, fetches: [['a', 'now']] };
  const op = { index: 0, time: 0, process: 0, f: 'fetches', type: 'ok', value } as const;
  expect(await herdChecker.check([op], budget)).toMatchObject({ verdict: 'unknown' });
});
