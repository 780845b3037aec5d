// The bug sloppy-quorum of examples/express-kv, in the simulator.

import { it } from 'vitest';
import { expectBugFound, LONG_MS } from './support/express-kv.ts';

it('finds, replays and shrinks sloppy-quorum', { timeout: LONG_MS }, () =>
  expectBugFound('sloppy-quorum', 'partition', 3),
);
