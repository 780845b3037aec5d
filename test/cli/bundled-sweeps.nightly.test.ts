// A sweep of events reports nothing on the bundled systems that no bundled-sweeps-* file covers.

import { it } from 'vitest';
import { expectValidSweep, systemsOf } from './support/bundled-sweeps.ts';

it.each(systemsOf('other'))(
  'the level core is valid on %s',
  { timeout: 300_000 },
  expectValidSweep,
);
