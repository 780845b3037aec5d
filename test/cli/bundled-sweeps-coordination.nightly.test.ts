// A sweep of events reports nothing on the bundled systems for transactions, locks and jobs.

import { it } from 'vitest';
import { expectValidSweep, systemsOf } from './support/bundled-sweeps.ts';

it.each(systemsOf('coordination'))(
  'the level core is valid on %s',
  { timeout: 300_000 },
  expectValidSweep,
);
