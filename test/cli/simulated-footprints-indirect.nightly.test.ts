// Sweeps without checks, on writes that are late, optional or hard to observe.

import { expect, it } from 'vitest';
import { idsOf, LONG, sweep } from './support/footprints.ts';

it('sees work after a 202, a second table, and a write that does not recur', LONG, async () => {
  const { verdict, footprints } = await sweep('indirect --level core');
  expect([verdict, footprints.swept]).toEqual(['unknown', ['accepted', 'joined', 'queued']]);
  expect(idsOf(footprints.untested)).toEqual(['untested:once']);
  expect(footprints.skipped.map(({ name }) => name)).toContain('INSERT INTO audit');
  expect(idsOf(footprints.review)).toEqual([
    'apparent-success:accepted',
    'no-timeout:app-to-db',
    'partly-doubled:notes',
  ]);
});

it('finds out that a row is optional, even if its write is not selected', LONG, async () => {
  const { verdict, footprints } = await sweep('correct --level core --only 11b27ae563');
  expect(verdict).toBe('valid');
  expect(idsOf(footprints.review)).toEqual([
    'no-timeout:app-to-db',
    'unconfirmed-retry-refused:logged',
  ]);
});

it('sees a write within a commit, and one that the first requests lack', LONG, async () => {
  const { footprints } = await sweep('unwatched --level core');
  expect(footprints.swept).toEqual(['batched']);
  expect(idsOf(footprints.untested)).toEqual(['untested:metered']);
});

it('does not count the late work of an earlier request', LONG, async () => {
  const { violations, footprints } = await sweep('lingering --level core');
  expect(violations).toEqual([]);
  expect(idsOf(footprints.review)).toEqual(['apparent-success:lingering', 'no-timeout:app-to-db']);
});
