// Plans with membership changes and upgrades, and their runs on raft-kv.

import { describe, expect, it } from 'vitest';
import { nemesisOf } from '../../nemeses/index.ts';
import { fitsCluster } from '../../src/faults/plan/changes.ts';
import { makePlan } from '../../src/faults/plan/make-plan.ts';
import type { FaultPlan } from '../../src/runtime/faults.ts';
import { readPlan } from '../../src/spec/plan-file.ts';
import type { System } from '../../src/system/system.ts';
import { raftKv } from '../../systems/raft-kv/index.ts';
import { simulate } from '../support/bundled.ts';
import { raftKvSpec } from '../support/run-spec.ts';
import { scaled } from '../support/tiers.ts';

const nodes = ['n1', 'n2', 'n3'];
const timeLimitMs = 60_000;
const { membership: _, ...withoutHooks } = raftKv;
const oneWay: System = { ...raftKv, versions: { names: ['1', '2'], rollback: false } };

function planOf(kind: string, ...all: readonly object[]): FaultPlan {
  return all.map((params, at) => ({ id: `f${at}`, kind, at, until: at + 1, params }));
}

describe('a plan with changes', () => {
  it.each<[string, System, FaultPlan]>([
    ['would leave 2 voters', raftKv, planOf('membership', { change: 'remove' })],
    [
      'spare nodes, but raft-kv has',
      raftKv,
      planOf('membership', ...Array(500).fill({ change: 'replace' })),
    ],
    ['which raft-kv does not declare', raftKv, planOf('membership', { change: 'rejoin' })],
    ['needs membership hooks', withoutHooks, planOf('membership', { change: 'add' })],
    ['has only 1', { ...raftKv, versions: { names: ['1'] } }, planOf('upgrade', {})],
    ['unknown version: 9', raftKv, planOf('upgrade', { to: '9' })],
    ['would change no node', raftKv, planOf('upgrade', { to: '2' }, { to: '2' })],
    ['rollback: false', oneWay, planOf('upgrade', { rollbackAfter: 1 })],
  ])('is refused: %s', (message, system, plan) => {
    expect(() => readPlan(plan, { nodes: 3, timeLimitMs, system })).toThrow(message);
    expect(fitsCluster(plan, { system, nodes })).toBe(false);
  });

  it('is generated so that it can be read back', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const system = seed % 2 === 0 ? raftKv : oneWay;
      const nemeses = ['membership', 'upgrade'].map(nemesisOf);
      const plan = makePlan(
        { plan: null, seed, timeLimitMs },
        { nodes, nemeses, system, intensity: null },
      );
      expect(readPlan(plan, { nodes: 3, timeLimitMs, system }).length).toBeGreaterThan(4);
      expect(plan.findLast(({ kind }) => kind === 'upgrade')?.params).toEqual({ to: '2' });
    }
  });
});

describe('raft-kv under changes, kills and partitions', () => {
  it('is valid and deterministic', async () => {
    for (let seed = 1; seed <= scaled(16); seed++) {
      const nemesis = ['membership', 'upgrade', 'kill', 'partition'];
      const spec = raftKvSpec({ seed, nemesis, timeLimitMs: 15_000, rate: 20 });
      const { results } = await simulate(spec);
      expect([seed, results.verdict, results.doubts]).toEqual([seed, 'valid', []]);
      const effective = results.faults.filter(({ evidence }) => evidence.effective);
      expect(new Set(effective.map(({ kind }) => kind))).toEqual(new Set(nemesis));
      expect((await simulate(spec)).results.faults).toEqual(results.faults);
    }
  });
});
