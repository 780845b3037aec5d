// Sweeps without checks accept transactions, optional writes and reads.

import { expect, it } from 'vitest';
import { idsOf, LONG, ordeal, sweep } from './support/footprints.ts';

it('passes a transaction, and lists a best-effort write for review', LONG, async () => {
  const { verdict, footprints } = await sweep('correct');
  expect([verdict, footprints.swept]).toEqual(['valid', ['atomic', 'logged']]);
  expect(idsOf(footprints.review)).toEqual(['no-timeout:app-to-db', 'partly-stored:audit']);
});

it('counts a POST as a read only if it returns data and no write follows', LONG, async () => {
  const { verdict, footprints } = await sweep('reading --level core');
  expect(verdict).toBe('unknown');
  expect(idsOf(footprints.untested)).toEqual(['untested:expired', 'untested:postponed']);
  expect(footprints.skipped).toMatchObject([{ name: 'POST /search/{id} (no write seen)' }]);
});

it('reaches the call of a saved plan that a filled cache would avoid', LONG, async () => {
  const flags = '--config ../money/ordeal.yaml --plan ../money/cache-miss.json';
  expect((await ordeal(`run disturbed ${flags}`)).exitCode).toBe(0);
});
