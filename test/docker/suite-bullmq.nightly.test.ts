// A recipe and a control of the BullMQ suite on a real Redis server.

import { it } from 'vitest';
import { describeWithEngine } from './support/engine.ts';
import {
  expectAnomaly,
  expectValidUnderFaults,
  killOne,
  pauseOne,
  planFlags,
} from './support/recipes.ts';

describeWithEngine('the BullMQ suite', () => {
  it('finds lost jobs if Redis only takes snapshots', async () => {
    await expectAnomaly(
      `bullmq --finding lost-jobs ${planFlags(killOne, killOne)}`,
      'delivery/lost-element',
    );
  });

  it('passes if Redis syncs every write', async () => {
    await expectValidUnderFaults(`bullmq --finding completed-jobs ${planFlags(pauseOne, killOne)}`);
  });
});
