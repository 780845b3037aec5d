// The bug no-fsync of examples/express-kv, in the simulator.

import { it } from 'vitest';
import { expectBugFound, LONG_MS } from './support/express-kv.ts';

it('finds, replays and shrinks no-fsync', { timeout: LONG_MS }, () =>
  expectBugFound('no-fsync', 'power', 1),
);
