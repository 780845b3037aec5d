// A recipe and a control of the redis-semaphore suite on real Redis servers.

import { it } from 'vitest';
import { describeWithEngine } from './support/engine.ts';
import {
  expectAnomaly,
  expectValidUnderFaults,
  killOne,
  pauseOne,
  planFlags,
} from './support/recipes.ts';

describeWithEngine('the redis-semaphore suite', () => {
  it('finds two holders of a lock after a server is paused', async () => {
    await expectAnomaly('redis-semaphore --finding late-lock', 'mutex/mutual-exclusion');
  });

  it('passes if requests time out', async () => {
    await expectValidUnderFaults(
      `redis-semaphore --finding timeout ${planFlags(pauseOne, killOne)}`,
    );
  });
});
