// A sweep of events reports nothing on the bundled replicated key–value stores.

import { it } from 'vitest';
import { expectValidSweep, systemsOf } from './support/bundled-sweeps.ts';

it.each(systemsOf('replication'))(
  'the level core is valid on %s',
  { timeout: 300_000 },
  expectValidSweep,
);
