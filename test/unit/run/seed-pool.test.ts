// Threads that simulate: from the sources they run the sources, and one that breaks says why.

import { afterAll, expect, it } from 'vitest';
import { HarnessError, InputError } from '../../../src/base/errors.ts';
import { bundled } from '../../../src/registry/registry.ts';
import { SeedPool } from '../../../src/search/seed-pool.ts';
import { runSpec } from '../../support/run-spec.ts';
import { slowTest } from '../../support/tiers.ts';

const pool = new SeedPool(1, bundled);
afterAll(() => pool.close());

it('a seed comes to a verdict', async () => {
  const result = await pool.run({ spec: runSpec({ timeLimitMs: 500 }), roughness: 'calm' });
  expect(result).toMatchObject({ seed: 1, verdict: 'valid' });
});

it('a thread that throws is named with its seed, and says why', async () => {
  const spec = { ...runSpec({ seed: 7 }), nemesis: null };
  const error: unknown = await pool.run({ spec, roughness: 'calm' }).catch((each) => each);
  expect(error).toBeInstanceOf(HarnessError);
  const { message, hint, cause } = error as HarnessError;
  expect(message).toBe('the simulation of seed 7 crashed');
  expect((cause as Error).message).toMatch(/null|not iterable/);
  expect(hint).not.toBe('');
});

slowTest('bad input in a thread is not a crash', async () => {
  const running = pool.run({ spec: runSpec({ system: 'no-such-system' }), roughness: 'calm' });
  await expect(running).rejects.toBeInstanceOf(InputError);
  await expect(running).rejects.toThrow('no-such-system');
});

slowTest('after one that threw, another takes its place', async () => {
  const result = await pool.run({ spec: runSpec({ timeLimitMs: 500 }), roughness: 'calm' });
  expect(result).toMatchObject({ verdict: 'valid' });
});
