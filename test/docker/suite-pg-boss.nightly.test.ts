// A recipe and a control of the pg-boss suite on a real PostgreSQL server.

import { it } from 'vitest';
import { describeWithEngine } from './support/engine.ts';
import {
  expectAnomaly,
  expectValidUnderFaults,
  killOne,
  pauseOne,
  planFlags,
} from './support/recipes.ts';

describeWithEngine('the pg-boss suite', () => {
  it('finds jobs that run again after a crash', async () => {
    await expectAnomaly('pg-boss --finding repeated-jobs', 'delivery/delivered-twice');
  });

  it('passes if only completed jobs count', async () => {
    await expectValidUnderFaults(
      `pg-boss --finding completed-jobs ${planFlags(pauseOne, killOne)}`,
    );
  });
});
