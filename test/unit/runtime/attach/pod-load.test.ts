// The load of the pods' machines is measured on each of them, without adding to it.

import { expect, it, vi } from 'vitest';
import { lowestProcessorShare } from '../../../../src/runtime/attach/kubernetes/pod-load.ts';

const lost = () => Promise.reject(new Error('lost'));
const silent = () => new Promise(() => undefined);
const podOn = (nodeName, share, ping = async () => undefined) => ({
  pod: { spec: { nodeName } },
  agent: { ping, processorShare: vi.fn(async () => share) },
});
const samplesOf = (pods) => pods.map(({ agent }) => agent.processorShare.mock.calls.length);

it('keeps one agent on each machine busy, and gives the lowest share', async () => {
  const pods = [podOn('a', 0.9), podOn('a', 0.9), podOn('b', 0.1), podOn('b', 0.1)];
  expect(await lowestProcessorShare(pods)).toBe(0.1);
  expect(samplesOf(pods)).toEqual([1, 0, 1, 0]);
});

it('leaves out agents and machines that do not answer', async () => {
  const pods = [podOn('a', 0, lost), podOn('a', 0, silent), podOn('a', 0.9), podOn('b', 0, lost)];
  expect(await lowestProcessorShare(pods)).toBe(0.9);
});

it('fails if no agent answers', async () => {
  await expect(lowestProcessorShare([podOn('a', 0, lost)])).rejects.toThrow('no agent');
});
