// The contract of a gate, on simulated servers.

import { expect, it } from 'vitest';
import { createSimRuntime } from '../../src/runtime/sim/sim-runtime.ts';
import { checkAbortedStart, checkGate } from '../support/gate/contract.ts';
import { slowTest } from '../support/tiers.ts';

slowTest('simulated servers obey a gate, at the same times in every run', async () => {
  const first = await checkGate(createSimRuntime(), 'test');
  expect(await checkGate(createSimRuntime(), 'test')).toEqual(first);
});

it('a start that waits for a killed job can be aborted', () =>
  checkAbortedStart(createSimRuntime(), 'test'));
