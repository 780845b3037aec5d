// Sweeps without checks, on transfers, charges, caches and an outbox.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { idsOf, LONG, MONEY, ordeal, sweep } from './support/footprints.ts';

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

describe('a balance that a fee moves after each debit', () => {
  it('fails if the debit is repeated', LONG, async () => {
    const { violations } = await sweep(`fee-doubled ${MONEY}`);
    expect(idsOf(violations)).toEqual(['stored-twice:after-clean-close', 'stored-twice:withdraw']);
    expect(violations[0].damage.actual[0]).toBe('accounts.balance changed by -60 in 1 row');
  });

  it.each([
    ['checked', []],
    [
      'refunded',
      ['unconfirmed-stored-twice:after-clean-close', 'unconfirmed-stored-twice:withdraw'],
    ],
  ])('passes if the second debit is %s', LONG, async (name, suspects) => {
    const { verdict, footprints } = await sweep(`fee-${name} ${MONEY}`);
    expect(verdict).toBe('valid');
    expect(idsOf(footprints.review).filter((id) => id.includes('twice'))).toEqual(suspects);
  });

  it('is unknown if the refund has another size, until that is accepted', LONG, async () => {
    const known = join(temporaryFolder('known'), 'known.yaml');
    writeFileSync(
      known,
      'known: [{ signature: "footprints/unattributed:withdraw", reason: Bonus, expires: 2999-01-01 }]',
    );
    const { exitCode, stdout } = await ordeal(`sweep fee-generous ${MONEY} --known ${known}`);
    const { verdict, reasons } = JSON.parse(stdout).results;
    expect([verdict, exitCode]).toEqual(['unknown', 0]);
    expect(reasons).toEqual([expect.stringContaining('cannot tell whether it repaired')]);
  });
});
