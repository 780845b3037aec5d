// A scenario scales a delay to the failover, so a probe can take longer than any other request.

import { expect, it } from 'vitest';
import { talkTo } from '../../../../src/runtime/sandbox/agent.ts';

it('waits for a probe beyond the deadline of other requests', async () => {
  const line = { ears: null };
  const listen = (ears) => {
    line.ears = ears;
  };
  const agent = talkTo({ write: () => undefined, listen, close: () => undefined }, 'a sandbox');
  agent.answerDeadlineMs = 1;
  const probe = agent.probe({ host: '127.0.0.1', port: 1, bytes: 1, timeoutMs: 73_500, holdMs: 0 });
  await expect(agent.ping()).rejects.toThrow('took longer than 1 ms');
  const transit = { kind: 'arrived', ms: 36_000 };
  line.ears.output(`${JSON.stringify({ id: 1, ok: true, output: JSON.stringify(transit) })}\n`);
  expect(await probe).toEqual(transit);
});
