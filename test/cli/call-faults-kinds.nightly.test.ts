// The kinds of call fault that call-faults.test.ts leaves out.

import { describe, it } from 'vitest';
import { expectOnlyFlawedToFail, LONG, PUSH, QUOTE, STORE } from './support/call-faults.ts';

describe('a fault at a call', () => {
  it.each([
    ['clean-close', 'resend', PUSH, {}],
    ['error-500', 'gateway', STORE, {}],
    ['error-504', 'gateway', STORE, {}],
    ['partial-reply', 'pipeline', PUSH, {}],
    ['early-retry', 'deduplicate', STORE, { retried: true }],
    ['idle-drop', 'transaction', QUOTE, {}],
    ['repeated-error', 'pool', PUSH, { times: 25 }],
    ['outage', 'reconnect', PUSH, { connections: 1, refused: 10 }],
    ['read-only', 'failover', PUSH, { connections: 1, refused: 3 }],
  ])('%s fails only the flawed route %s', LONG, expectOnlyFlawedToFail);
});
