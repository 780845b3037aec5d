// The opening of a user's cluster, and the scaling of the later faults to its failover.

import { expect, it } from 'vitest';
import { nemesisOf } from '../../../nemeses/index.ts';
import { createRandom } from '../../../src/base/random.ts';
import { planFaults } from '../../../src/faults/plan/draw-plan.ts';
import { marginMsOf, rehearsalFor } from '../../../src/faults/plan/rehearsal.ts';
import { planProblems } from '../../../src/faults/plan/rules.ts';
import { scaled } from '../../support/tiers.ts';

const nodes = ['n1', 'n2', 'n3'];
const DEFAULT_LENGTH = { timeLimitMs: 15_000, baseTimeLimitMs: 15_000 };

function rehearse(length, { names = ['kill', 'partition', 'clock'], failoverMs = 0, seed = 1 }) {
  const nemeses = names.map(nemesisOf);
  const plan = planFaults({ ...length, random: createRandom(seed), nodes, nemeses });
  const settings = { withinMs: 60_000, measure: () => failoverMs };
  return { plan, opening: rehearsalFor(length, plan, nemeses, settings) };
}

it.each([
  [['kill', 'partition'], 'partition'],
  [['clock', 'kill'], 'kill'],
  [['clock'], undefined],
])('with %j, the opening is %s', (names, kind) => {
  expect(rehearse(DEFAULT_LENGTH, { names }).opening?.fault.kind).toBe(kind);
});

it.each([
  [null, 3, 3_000],
  [100, 5, 3_000],
  [10, 4, 8_000],
  [1, 3, 10_000],
])('at rate %s on %i nodes, the old leader stays isolated for %i ms', (rate, nodes, marginMs) => {
  expect(marginMsOf({ rate, nodes })).toBe(marginMs);
});

it('never extends an explicit time limit', () => {
  expect(rehearse({ timeLimitMs: 95_000 }, {}).opening).toBeNull();
  expect(rehearse({ timeLimitMs: 96_000 }, {}).opening?.fault.until).toBe(64_000);
});

it.each([DEFAULT_LENGTH, { timeLimitMs: 145_000 }])('a slow failover stretches %j', (length) => {
  for (let seed = 1; seed <= scaled(400); seed++) {
    const { plan, opening } = rehearse(length, { failoverMs: 35_000, seed });
    const rest = opening.rest(39_000);
    expect(planProblems(rest, { nodes, timeLimitMs: 145_000 })).toEqual([]);
    const growthOf = (kind) => {
      const [before, now] = [plan, rest].map((all) => all.find((fault) => fault.kind === kind));
      return Math.round((now.until - now.at) / (before.until - before.at));
    };
    expect(['kill', 'partition', 'clock'].map(growthOf)).toEqual([14, 14, 1]);
  }
});

it.each([
  [false, ['all', 'all', 'all']],
  [true, ['one', 'all']],
])('if a cluster is in memory (%s), its kills and its pause target %j', async (answer, targets) => {
  const names = ['kill', 'pause'];
  const plan = names.map((kind) => ({
    id: kind,
    kind,
    at: 0,
    until: 900,
    targets: { select: 'all' },
  }));
  const opening = rehearsalFor(DEFAULT_LENGTH, plan, names.map(nemesisOf), {
    ...{ withinMs: 60_000, measure: () => 0, restartsAll: true },
    isInMemory: async () => answer,
  });
  await opening.beforeRest();
  expect(opening.rest(5_000).map((fault) => fault.targets.select)).toEqual(targets);
});
