// The bundled gossip in virtual time, with the whole run around it.

import { expect, test } from 'vitest';
import type { RunSpec } from '../../src/run/types.ts';
import { drawProfile } from '../../src/search/swarm.ts';
import { gossip } from '../../systems/gossip/index.ts';
import { simulate } from '../support/bundled.ts';
import { raftKvSpec } from '../support/run-spec.ts';
import { findsPlantedBugs, isNeverBlamed } from './support/planted-bugs.ts';

const specOf = (over: Partial<RunSpec>): RunSpec =>
  raftKvSpec({ system: 'gossip', workload: 'broadcast', timeLimitMs: 10_000, ...over });

isNeverBlamed(specOf);

test('nodes with slow disks are not kept busy by what they have already', async () => {
  const seed = 37;
  const spec = specOf({ seed, nemesis: ['pause', 'kill'], profile: drawProfile('swarm', seed) });
  let messages = 0;
  const { results } = await simulate(spec, { onMessage: () => messages++ });
  expect(results.verdict).toBe('valid');
  expect(messages).toBeLessThan(200_000);
});

findsPlantedBugs(gossip, specOf);
