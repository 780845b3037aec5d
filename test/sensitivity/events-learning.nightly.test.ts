// A sweep of events finds the flaw `stale-lock`, which lies between two file operations.

import { expect, it } from 'vitest';
import { sweep } from './event-sweep.ts';

it('a sweep learns that event, and names it', async () => {
  const { violations } = await sweep(
    '--runtime sim --rate 15 --nemesis pause,kill --option flaw=stale-lock --only create --bail',
  );
  expect(violations[0].text).toMatch(
    /^A node cannot start if .* just after `create \/data\/store\/repair.lock`/,
  );
});
