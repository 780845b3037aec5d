// The bundled primary-backup in virtual time, with the whole run around it.

import { expect, test } from 'vitest';
import type { RunSpec } from '../../src/run/types.ts';
import { drawProfile } from '../../src/search/swarm.ts';
import { primaryBackup } from '../../systems/primary-backup/index.ts';
import { simulate } from '../support/bundled.ts';
import { raftKvSpec } from '../support/run-spec.ts';
import { findsPlantedBugs } from './support/planted-bugs.ts';

const specOf = (over: Partial<RunSpec>): RunSpec =>
  raftKvSpec({ system: 'primary-backup', nodes: 6, ...over });

test.each(primaryBackup.workloads)(
  'the correct system is never blamed, in the usual world and in rough ones: %s',
  async (workload) => {
    for (const roughness of ['calm', 'swarm'] as const) {
      const nemesis = ['partition', 'kill', 'pause', 'loss'];
      const profile = drawProfile(roughness, 1);
      const { results } = await simulate(specOf({ workload, seed: 1, nemesis, profile }));
      expect({ roughness, verdict: results.verdict }).toMatchObject({ verdict: 'valid' });
      expect(results.operations.ok).toBeGreaterThan(20);
    }
  },
);

test('a fail-over loses what asynchronous backups lack, and no more than that', async () => {
  const parts = {
    nemesis: ['partition'],
    rate: 300,
    options: { backups: 'asynchronous', lagMax: 10 },
  };
  const judged = async (consistency: string) => {
    const settings = { consistency: [consistency] };
    return (await simulate(specOf({ ...parts, settings, seed: 1 }))).results.verdict;
  };
  expect([await judged('read-uncommitted'), await judged('linearizable-keys')]).toEqual([
    'valid',
    'invalid',
  ]);
});

findsPlantedBugs(primaryBackup, specOf);
