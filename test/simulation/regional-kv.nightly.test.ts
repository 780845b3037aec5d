// The bundled regional-kv in virtual time, with the whole run around it.

import { expect, test } from 'vitest';
import type { RunSpec } from '../../src/run/types.ts';
import { regionalKv } from '../../systems/regional-kv/index.ts';
import { simulate } from '../support/bundled.ts';
import { raftKvSpec } from '../support/run-spec.ts';
import { findsPlantedBugs, isNeverBlamed } from './support/planted-bugs.ts';

const specOf = (over: Partial<RunSpec>): RunSpec =>
  raftKvSpec({ system: 'regional-kv', nodes: 6, timeLimitMs: 10_000, ...over });

isNeverBlamed(specOf);
findsPlantedBugs(regionalKv, specOf);

test('all keys but those of the zone outlive its loss', async () => {
  const lost = { select: 'nodes', nodes: ['n1', 'n4'] } as const;
  const outage = { id: 'f1', kind: 'kill', at: 2_000, until: 8_000, targets: lost };
  const { results } = await simulate(specOf({ seed: 1, plan: [outage] }));
  expect(results).toMatchObject({ verdict: 'valid', doubts: [] });
  expect(results.operations.ok).toBeGreaterThan(results.operations.invoked / 2);
});

test('reads by clock are safe as long as clocks are as near as they should be', async () => {
  const judged = async (nemesis: string) => {
    const spec = specOf({ seed: 3, nemesis: [nemesis], options: { reads: 'clock' }, rate: 200 });
    const { verdict, outsidePromise = [] } = (await simulate(spec)).results;
    return [verdict, outsidePromise.length];
  };
  expect([await judged('kill'), await judged('clock')]).toEqual([
    ['valid', 0],
    ['invalid', 1],
  ]);
});

test('faults of zones hit whole zones, and are for systems that have some', async () => {
  const nemesis = ['zone-outage', 'zone-partition', 'zone-slow'];
  const { results } = await simulate(specOf({ seed: 1, nemesis }));
  expect(results).toMatchObject({ verdict: 'valid', doubts: [] });
  const zones = ['n1 n4', 'n2 n5', 'n3 n6'];
  const killed = results.faults.flatMap(({ kind, resolved }) =>
    kind === 'zone-outage' ? [(resolved as unknown as { nodes: string[] }).nodes.join(' ')] : [],
  );
  expect(killed.length).toBeGreaterThan(0);
  expect(killed.filter((nodes) => !zones.includes(nodes))).toEqual([]);
});
