// A recipe and a control of the ZooKeeper suite on a real ensemble.

import { it } from 'vitest';
import { describeWithEngine } from './support/engine.ts';
import {
  expectAnomaly,
  expectValidUnderFaults,
  isolateOne,
  pauseOne,
  planFlags,
} from './support/recipes.ts';

describeWithEngine('the ZooKeeper suite', () => {
  it('finds stale reads after a leader is paused', async () => {
    await expectAnomaly(
      'zookeeper --finding stale-sync --stop-on-violation',
      'linearizable/nonlinearizable',
    );
  });

  it('passes reads that follow a write', async () => {
    await expectValidUnderFaults(
      `zookeeper --finding reads-after-writes ${planFlags(isolateOne, pauseOne)}`,
    );
  });
});
