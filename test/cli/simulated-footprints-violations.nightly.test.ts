// The classes of violation that a sweep without checks finds.

import { expect, it } from 'vitest';
import { idsOf, LONG, sweep } from './support/footprints.ts';

it('finds each of the other failing classes', LONG, async () => {
  expect(idsOf((await sweep('broken --level core')).violations)).toEqual([
    'broken-read:orphan',
    'not-stored:swallowed',
    'open-transaction:leaky',
    'stored-twice:after-clean-close',
    'stored-twice:repeated',
    'twins-pass:racy',
  ]);
});

it('finds a read that is never answered', LONG, async () => {
  expect(idsOf((await sweep('hanging --level core')).violations)).toEqual([
    'broken-read:locking',
    'unanswered',
  ]);
});

it('is not misled by a job, a late retry or refuted damage', LONG, async () => {
  // The writes of pausing, deferred and fragile.
  const only = ['cd25b36eed', '49cc41e10e', 'f0927f4a41'].map((id) => `--only ${id}:error`);
  const { violations, footprints } = await sweep(`hidden --level core ${only.join(' ')}`);
  expect(idsOf(violations)).toEqual(['not-recovered', 'not-stored:pausing']);
  expect(idsOf(footprints.untested)).toEqual(['untested:shared']);
});

it('finds an outage of an action whose `ok` lists status 500', LONG, async () => {
  // The write of fragile.
  const { violations, footprints } = await sweep('tolerant --level core --only f0927f4a41:error');
  expect(violations).toMatchObject([
    { signature: 'recovery/not-recovered', summary: expect.stringContaining('no deferred') },
  ]);
  expect(idsOf(footprints.untested)).toEqual(['untested:unimplemented']);
});

it('finds a write that is repeated after a timeout, and lists a crash', LONG, async () => {
  const { violations, footprints } = await sweep('impatient --level core');
  expect(violations).toMatchObject([
    { signature: 'footprints/stored-twice:impatient', faults: [{ effect: 'late-reply' }] },
  ]);
  expect(idsOf(footprints.review)).toEqual(['crash:app']);
});
