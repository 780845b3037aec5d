import { expect, it } from 'vitest';
import { lateReply } from '../../../../src/run/points/calls/faults/late-reply.ts';

it.each([
  ['http', [11_000, 11_000, 1_000]],
  ['postgresql', [11_000, 1_000, 1_000]],
])('holds the %s writes A, B and A of a caller without timeouts for %j', async (protocol, all) => {
  const reactions = new Map();
  for (const [index, name] of [...'ABA'].entries()) {
    const waits: number[] = [];
    const wait = async (ms) => void waits.push(ms);
    await lateReply.perform({
      call: { from: 'app', to: 'peer', protocol, role: 'write', release: () => undefined },
      tracked: { name: { name }, strand: { phase: 'action' } },
      session: { spec: { runtime: 'docker' }, table: {}, notes: new Set(), replyDelays: null },
      connections: { pendingIn: () => [] },
      load: { timeoutMs: 1_000, stopwatch: () => () => 0, wait, until: (_, ms) => wait(ms) },
      measure: () => undefined,
      reactions,
    });
    expect(waits[0] + waits[1]).toBe(all[index]);
  }
});
