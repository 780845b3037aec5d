import { expect, it } from 'vitest';
import { Starvation } from '../../../src/run/recovery/starvation.ts';

it.each([
  ['idle', async () => 1, null],
  ['overloaded', async () => 0.1, 'a process on the engine’s machine got 10 % of a processor'],
  ['unreachable', () => Promise.reject(new Error('lost')), null],
])('starvation of a remote engine that is %s', async (_, measureRemote, evidence) => {
  const starvation = new Starvation(30_000, measureRemote, () => 1);
  for (let ms = 0; ms < 30_000; ms += 20) starvation.paused(20, 20);
  await new Promise(setImmediate);
  expect(starvation.evidence).toBe(evidence);
});
