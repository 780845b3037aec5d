// A sweep of events finds a file that a node never syncs.

import { expect, it } from 'vitest';
import { sweep } from './event-sweep.ts';

it('a sweep reduces a scenario to any power loss, and names the file', async () => {
  const { violations } = await sweep(
    '--runtime sim --rate 10 --option flaw=unsynced-id --only majority-loses-power',
    'unsupervised',
  );
  expect(violations).toMatchObject([
    {
      text: 'A node cannot start after any power loss',
      diagnosis: { summary: expect.stringContaining('node-id') },
    },
  ]);
});
