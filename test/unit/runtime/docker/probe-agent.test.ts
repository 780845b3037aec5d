// Only a probe that finished gives a result, because the result is cached in the image.

import { expect, it } from 'vitest';
import { probeAgent } from '../../../../src/runtime/docker/nodes/probe-agent.ts';
import { talkTo } from '../../../../src/runtime/sandbox/agent.ts';
import { runTool } from '../../../../src/runtime/sandbox/run-tool.ts';

/** An agent on which every tool works but `tc`, whose request is passed to `onTc`. */
function agentWith(onTc) {
  const line = { ears: null };
  const write = (text: string) => {
    const { id, argv } = JSON.parse(text);
    const answer = (ok, output) => line.ears.output(`${JSON.stringify({ id, ok, output })}\n`);
    if (argv[0] === 'tc') onTc({ fail: (why) => answer(false, why), lose: line.ears.lost });
    else answer(true, '');
  };
  const listen = (ears) => {
    line.ears = ears;
  };
  return talkTo({ write, listen, close: () => undefined }, 'a probe container');
}

it('a tool that reports an error is a missing facility', async () => {
  const { found } = await probeAgent(agentWith(({ fail }) => fail('unknown qdisc')));
  expect(found.drop.works).toBe(true);
  expect(found.shape).toEqual({ works: false, reason: expect.stringContaining('unknown qdisc') });
});

it('an agent that crashes gives no result', async () => {
  await expect(probeAgent(agentWith(({ lose }) => lose('the agent ended')))).rejects.toThrow(
    'did not finish: the agent ended',
  );
});

it('a tool that is killed gives no result', async () => {
  const { message } = await runTool(['sh', '-c', 'kill -9 $$']).catch((error) => error);
  await expect(probeAgent(agentWith(({ fail }) => fail(message)))).rejects.toThrow(
    /did not finish: .* was killed/,
  );
});
