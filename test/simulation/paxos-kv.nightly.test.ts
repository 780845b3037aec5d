// The bundled paxos-kv in virtual time, with the whole run around it.

import { expect, test } from 'vitest';
import type { RunSpec } from '../../src/run/types.ts';
import { drawProfile } from '../../src/search/swarm.ts';
import { paxosKv } from '../../systems/paxos-kv/index.ts';
import { simulate } from '../support/bundled.ts';
import { raftKvSpec } from '../support/run-spec.ts';
import { scaled } from '../support/tiers.ts';
import { findsPlantedBugs } from './support/planted-bugs.ts';

const specOf = (over: Partial<RunSpec>): RunSpec => raftKvSpec({ system: 'paxos-kv', ...over });

test.each(['quorum', 'lease'])(
  'the correct system is never blamed, with reads by %s',
  async (reads) => {
    for (let seed = 1; seed <= scaled(3); seed++) {
      for (const roughness of ['calm', 'swarm'] as const) {
        const options = { reads, snapshotSlots: 20 };
        const profile = drawProfile(roughness, seed);
        const { results } = await simulate(specOf({ seed, options, profile }));
        expect({ seed, roughness, verdict: results.verdict }).toMatchObject({ verdict: 'valid' });
        expect(results.operations.ok).toBeGreaterThan(100);
      }
    }
  },
);

findsPlantedBugs(paxosKv, specOf);
