// Sweeps without checks, on transfers, charges, caches and an outbox.

import { expect, it } from 'vitest';
import { idsOf, LONG, MONEY, sweep } from './support/footprints.ts';

it('finds half a transfer, a double charge and a stale cache', LONG, async () => {
  const { violations } = await sweep(`broken ${MONEY}`);
  const found = violations.map(({ signature, isConfirmed, damage }) => [
    signature,
    isConfirmed,
    damage.actual.at(-1),
  ]);
  expect(found.sort()).toEqual([
    ['footprints/delivered-twice:gift', true, 'POST /charges to bank delivered 2 times'],
    [
      'footprints/half-applied:transfer',
      true,
      'accounts.balance changed by -60 in 1 row and by +30 in 1 row',
    ],
    ['footprints/stale-read:reset', true, 'GET /balance/{id} shows the old value'],
  ]);
});

it('passes a whole transfer, a charge with a key and a checked invalidation', LONG, async () => {
  const { verdict, footprints } = await sweep(`correct ${MONEY}`);
  expect([verdict, footprints.swept]).toEqual(['valid', ['transfer', 'gift', 'reset']]);
});

it('omits a read that would do the work of its request', LONG, async () => {
  const { verdict, footprints } = await sweep(`disturbed ${MONEY}`);
  expect([verdict, footprints.swept]).toEqual(['valid', ['ensure', 'reset']]);
});

it('accepts a row that a worker deletes during a late reply', LONG, async () => {
  const { verdict, footprints } = await sweep(`outbox ${MONEY}`);
  expect(verdict).toBe('valid');
  expect(idsOf(footprints.review)).toContain('unconfirmed-not-stored:enqueue');
});
