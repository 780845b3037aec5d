// Injects call faults into a simulated application, with and without the matching bug.

import { describe, it } from 'vitest';
import { expectOnlyFlawedToFail, LONG, PUSH } from './support/call-faults.ts';

describe('a fault at a call', () => {
  it.each([
    ['late-reply', 'timeout', PUSH, { reaction: 'timeout' }],
    ['repeated-loss', 'pool', PUSH, { times: 25 }],
  ])('%s fails only the flawed route %s', LONG, expectOnlyFlawedToFail);
});
