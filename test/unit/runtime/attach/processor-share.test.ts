// The measurement of an overloaded machine must not overload it.

import { expect, it, vi } from 'vitest';
import { processorShareOf } from '../../../../src/runtime/attach/kubernetes/pod-agent.ts';

const agentWith = (ping) => ({ ping, processorShare: vi.fn(async () => 0.9) });
const samplesOf = (agents) => agents.map(({ processorShare }) => processorShare.mock.calls.length);

it('keeps only one of the agents busy', async () => {
  const agents = Array.from({ length: 3 }, () => agentWith(async () => undefined));
  expect(await processorShareOf(agents)).toBe(0.9);
  expect(samplesOf(agents)).toEqual([1, 0, 0]);
});

it('leaves out an agent that is lost or does not answer', async () => {
  const agents = [
    agentWith(() => Promise.reject(new Error('lost'))),
    agentWith(() => new Promise(() => undefined)),
    agentWith(async () => undefined),
  ];
  expect(await processorShareOf(agents)).toBe(0.9);
  expect(samplesOf(agents)).toEqual([0, 0, 1]);
});
