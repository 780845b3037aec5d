// A member that returns empty under its old name: on raft-kv, and on broken variants of it.

import { expect, test } from 'vitest';
import { scenarioNamed } from '../../nemeses/scenario/catalog.ts';
import type { CreateProgram, NodeId } from '../../src/node/types.ts';
import { bundled } from '../../src/registry/registry.ts';
import { simulate } from '../../src/search/simulate.ts';
import type { Progress } from '../../systems/raft/core/progress.ts';
import { raftKv } from '../../systems/raft-kv/index.ts';
import { createRaftKv, RaftKv } from '../../systems/raft-kv/node.ts';
import { runSpec } from '../support/run-spec.ts';

const timeLimitMs = 120_000;
const { steps } = scenarioNamed('member-returns-empty');
const SCENARIO = [{ id: 's1', kind: 'scenario', at: 0, until: timeLimitMs, params: { steps } }];

/** Calls `spoil` after each message, for each peer that this leader has removed and added again. */
function withFlaw(spoil: (progress: Progress, old: Progress, isVoter: boolean) => void) {
  const create: CreateProgram = (env) => {
    const node = new RaftKv(env);
    const receive = node.receive.bind(node);
    const first = new Map<string, Progress>();
    node.receive = (message) => {
      receive(message);
      const { progress, term, configuration } = node.inspect().raft;
      for (const [peer, current] of progress) {
        const old = first.get(`${term} ${peer}`) ?? current;
        first.set(`${term} ${peer}`, old);
        if (old !== current) spoil(current, old, configuration.voters.includes(peer));
      }
    };
    return node;
  };
  return create;
}

async function run(create: CreateProgram, parts: object = {}) {
  const system = {
    ...raftKv,
    implementation: { ...raftKv.implementation, create },
    membership: { ...raftKv.membership, spares: (): NodeId[] => [], rejoin: true },
  };
  // The invariants of raft-kv, which declares no rejoin, forbid a node to forget its log.
  const settings = { nodes: 3, rate: 20, invariants: false };
  const spec = runSpec({ ...settings, timeLimitMs, plan: SCENARIO, ...parts });
  const registry = { ...bundled, systems: new Map([[system.name, system]]) };
  return (await simulate(spec, { registry })).results;
}

test.each([2, 3, 4, 5])('a correct cluster of %i nodes is valid', async (nodes) => {
  const { verdict, doubts, faults, scenarios } = await run(createRaftKv, { nodes });
  expect([verdict, doubts]).toEqual(['valid', []]);
  expect(scenarios[0].unmet).toBeUndefined();
  const [{ resolved, evidence }] = faults;
  const { before, between, after, deleted } = evidence.measurements;
  expect(between).toEqual(before.filter((node) => node !== resolved.removed));
  expect(after.toSorted()).toEqual(before.toSorted());
  expect(deleted).toMatch(/^its data/);
});

test('a leader that keeps the old replication progress is not valid', async () => {
  const { verdict, doubts } = await run(
    withFlaw((progress, old) => {
      progress.match = Math.max(progress.match, old.match);
    }),
    // The next snapshot would repair the node.
    { options: { snapshotEntries: 100_000 }, rate: 5 },
  );
  expect(verdict).not.toBe('valid');
  expect(doubts.map(({ text }) => text).join()).toMatch(/did not report n\d as a voter/);
});

test('a leader that does not count the returned voter is not valid', async () => {
  const { verdict, doubts } = await run(
    withFlaw((progress, _, isVoter) => {
      if (isVoter) progress.confirm = () => false;
    }),
  );
  expect(verdict).not.toBe('valid');
  expect(doubts.map(({ code }) => code)).toContain('no-recovery');
});

test('the deleted data excuses no crash of the returned node', async () => {
  const { verdict, doubts } = await run((env) => {
    const node = new RaftKv(env);
    if (env.joining !== undefined) node.receive = () => expect.unreachable('no such entry');
    return node;
  });
  expect(verdict).not.toBe('valid');
  expect(doubts.map(({ code }) => code)).toContain('node-exited');
});

test('no data is deleted while the disk of another member is damaged', async () => {
  const on = (node: NodeId) => ({ targets: { select: 'nodes', nodes: [node] } });
  const plan = [
    {
      id: 'f1',
      kind: 'disk',
      at: 1_000,
      until: 1_500,
      ...on('n1'),
      params: { type: 'bit-flip', lastCopy: true },
    },
    {
      id: 'f2',
      kind: 'membership',
      at: 2_000,
      until: 3_000,
      ...on('n2'),
      params: { change: 'rejoin' },
    },
  ];
  const { faults } = await run(createRaftKv, { plan, timeLimitMs: 4_000 });
  expect(faults[1].evidence).toMatchObject({
    missed: true,
    summary: 'n2 may hold the last good copy, because the disk of n1 is damaged',
  });
});
