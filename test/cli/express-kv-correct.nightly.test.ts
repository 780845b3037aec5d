// examples/express-kv has no false positive in the simulator.

import { expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { EXAMPLE, LONG_MS } from './support/express-kv.ts';
import { startOrdeal } from './support/ordeal.ts';

const out = temporaryFolder('express-kv');

it('finds no violation in 10 seeds without a bug', { timeout: LONG_MS }, async () => {
  const faults = '--nodes 3 --nemesis power,partition,kill,pause';
  const line = `run --runtime sim --seed 3 --seeds 10 --time-limit 5s --rate 8 ${faults} --json`;
  const { stdout } = await startOrdeal([...line.split(' '), '--out', out], {}, EXAMPLE);
  const { seeds, groups } = JSON.parse(stdout);
  expect(seeds.filter(({ verdict }) => verdict === 'valid').length).toBeGreaterThan(6);
  // In a run this short, all faults can fall between two bursts of operations.
  for (const { name } of groups) {
    expect(name).toBe('unknown: no operation was in progress during any fault');
  }
});
