// What hunts found in bundled systems once disks went wrong. A sync that fails has lost what it was
// to keep, and a later one that succeeds does not bring that back (Rebello et al., "Can
// Applications Recover from fsync Failures?", 2020).

import { expect, test } from 'vitest';
import { doubtFaults } from '../../src/run/judging/fault-facts.ts';
import type { FaultPlan } from '../../src/runtime/faults.ts';
import { simulate } from '../support/bundled.ts';
import { HUNTED, runSpec } from '../support/run-spec.ts';

const ALL = { select: 'all' } as const;

test.each([
  { system: 'quorum-register', workload: 'register' },
  { system: 'ring-kv', workload: 'rebalancing' },
  { system: 'lookaside-cache', workload: 'caching' },
  { system: 'gossip', workload: 'g-set' },
])('$system promises nothing that a failed sync has lost', async (parts) => {
  const params = { type: 'failing', percent: 50 } as const;
  const plan: FaultPlan = [
    { id: 'f1', kind: 'disk', at: 1_000, until: 2_500, targets: ALL, params },
    { id: 'f2', kind: 'kill', at: 2_500, until: 3_000, targets: ALL },
  ];
  const exits: string[] = [];
  const { results } = await simulate(runSpec({ ...parts, plan, timeLimitMs: 6_000 }), {
    observer: { nodeExit: ({ reason }) => exits.push(reason) },
  });
  expect(results).toMatchObject({ verdict: 'valid', doubts: [] });
  expect(exits).toContainEqual(expect.stringContaining('failed to sync'));
});

test('ring-kv leaves no gap in its journal when the sync of another file fails', async () => {
  const spec = runSpec({
    system: 'ring-kv',
    workload: 'rebalancing',
    nemesis: HUNTED,
    nodes: 4,
    rate: 147,
    timeLimitMs: 15_000,
    operationTimeoutMs: 5_899,
    seed: 5261,
    keys: 1,
    operationsPerKeyMax: 200,
    profile: 'swarm',
    liveness: 'core',
    shape: { bursts: true, keySkew: 2 },
  });
  const exits = [];
  const { results } = await simulate(spec, {
    observer: { nodeExit: ({ reason }) => exits.push(reason) },
  });
  expect(results).toMatchObject({ verdict: 'valid', doubts: [] });
  expect(exits).toContainEqual(expect.stringContaining('n4 failed to sync'));
});

test('damage to an empty disk is inconclusive only if the user planned it', async () => {
  const spec = runSpec({
    system: 'zab-kv',
    nemesis: HUNTED,
    concurrency: 39,
    rate: 107,
    timeLimitMs: 15_000,
    seed: 5343,
    operationsPerKeyMax: 200,
    options: { heartbeatMs: 35, patienceMs: 466, snapshotEntries: 26 },
    profile: 'swarm',
    liveness: 'core',
    shape: { closedLoop: true },
  });
  const { results } = await simulate(spec);
  expect(results).toMatchObject({ verdict: 'valid', doubts: [] });
  const missed = results.faults.filter(({ evidence }) => evidence.missed);
  expect(missed).toMatchObject([{ evidence: { summary: 'n1 had nothing to damage' } }]);

  const codesOf = (faults, isGenerated) => {
    const time = missed[0].injectedAt;
    const history = [{ index: 0, time, type: 'invoke', process: 0, f: 'read' }];
    return doubtFaults(history, [], faults, isGenerated).map(({ code }) => code);
  };
  expect(codesOf(results.faults, false)).toEqual(['fault-without-evidence']);
  expect(codesOf(missed, true)).toEqual(['fault-without-evidence']);
});

test('redlock serves on without a store whose disk is damaged', async () => {
  const targets = { select: 'nodes', nodes: ['n2'] } as const;
  const params = { type: 'bit-flip', lastCopy: true } as const;
  const plan: FaultPlan = [
    { id: 'f1', kind: 'kill', at: 1_000, until: 2_000, targets },
    { id: 'f2', kind: 'disk', at: 1_500, until: 1_600, targets, params },
  ];
  const spec = runSpec({ system: 'redlock', workload: 'lock', nodes: 6, timeLimitMs: 4_000, plan });
  const { results } = await simulate(spec);
  expect(results).toMatchObject({ verdict: 'valid', doubts: [] });
  expect(results.nodes['n2']).toBeNull();
});
