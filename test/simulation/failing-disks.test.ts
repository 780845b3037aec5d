// What hunts found in bundled systems once disks went wrong. A sync that fails has lost what it was
// to keep, and a later one that succeeds does not bring that back (Rebello et al., "Can
// Applications Recover from fsync Failures?", 2020).

import { expect, test } from 'vitest';
import type { FaultPlan } from '../../src/runtime/faults.ts';
import { simulate } from '../support/bundled.ts';
import { runSpec } from '../support/run-spec.ts';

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
