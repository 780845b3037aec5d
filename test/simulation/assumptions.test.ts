// What a system takes for granted is not broken unless somebody asks for it, and then it is said.

import { expect, it } from 'vitest';
import { bundled } from '../../src/registry/registry.ts';
import { DEFAULT_SIM_PROFILE } from '../../src/runtime/sim/profile.ts';
import { drawLoad } from '../../src/search/load.ts';
import { simulate } from '../../src/search/simulate.ts';
import { drawnBy } from '../../src/search/swarm.ts';
import type { System } from '../../src/system/system.ts';
import { raftKv } from '../../systems/raft-kv/index.ts';
import { runSpec } from '../support/run-spec.ts';

const that = 'clocks agree';
const trusting: System = {
  ...raftKv,
  assumes: ({ trust }) => (trust === 1 ? [{ nemeses: ['clock', 'packet'], that }] : []),
};
const registry = { ...bundled, systems: new Map([[raftKv.name, trusting]]) };
const specOf = (seed: number, trust: number) =>
  runSpec({ seed, nemesis: ['clock', 'kill'], options: { trust }, profile: 'swarm' });

it('a swarm leaves such faults out, in its worlds too', () => {
  const worldsOf = (trust: number) =>
    Array.from({ length: 20 }, (_, seed) => {
      const spec = drawLoad(specOf(seed, trust), ['nemesis'], trusting);
      expect(spec.nemesis).toEqual(trust === 1 ? ['kill'] : ['clock', 'kill']);
      const { clock, network } = drawnBy(spec)?.profile ?? DEFAULT_SIM_PROFILE;
      return [clock.offsetMsMax, network.lossPpm, network.clogPpm].join(' ');
    });
  expect(new Set(worldsOf(1))).toEqual(new Set(['0 0 0']));
  expect(new Set(worldsOf(0)).size).toBeGreaterThan(5);
});

it('whoever asks for them is told', async () => {
  const outside = async (trust: number) =>
    (await simulate({ ...specOf(1, trust), profile: null }, { registry })).results.outsidePromise;
  expect(await outside(1)).toEqual([that]);
  expect(await outside(0)).toBeUndefined();
});
