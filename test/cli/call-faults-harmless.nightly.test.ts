// Call faults that a correct application tolerates, or that cannot take effect.

import { describe, expect, it } from 'vitest';
import { LONG, PUSH, run } from './support/call-faults.ts';

describe('a fault at a call', () => {
  it('ends if its caller has no timeout', LONG, async () => {
    const { verdict, measurements, stdout } = await run('late-reply', 'store', PUSH, false);
    expect([verdict, measurements.reaction], stdout).toEqual(['valid', 'none']);
  });

  it('does not count as a late request if its caller has no timeout', LONG, async () => {
    const unstated = await run('late-request', 'store', PUSH, false);
    expect(unstated.stdout).toMatch(/^valid .*not tested: .*timeouts on app-to-redis/);
    const stated = await run('late-request', 'store', PUSH, false, { timeoutMs: 1_000 });
    expect(stated.verdict, stated.stdout).toBe('unknown');
  });

  for (const effect of ['outage', 'repeated-loss']) {
    it(`${effect} allows a service to exit and restart`, LONG, async () => {
      const { verdict, stdout } = await run(effect, 'exit', PUSH, false);
      expect(verdict, stdout).toBe('valid');
    });
  }

  for (const effect of ['early-retry', 'idle-drop', 'partial-reply']) {
    it(`${effect} does not pass where it can have no effect`, LONG, async () => {
      const { verdict, stdout } = await run(effect, 'store', PUSH, false);
      expect([verdict, stdout]).toEqual(['unknown', expect.stringContaining('was not injected')]);
    });
  }
});
