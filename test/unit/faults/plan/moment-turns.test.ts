// Generated plans of a user's system that declares moments.

import { expect, it } from 'vitest';
import { findNemesis } from '../../../../nemeses/index.ts';
import { makePlan } from '../../../../src/faults/plan/make-plan.ts';
import { planProblems } from '../../../../src/faults/plan/rules.ts';

const nodes = ['n1', 'n2', 'n3'];
const moments = [
  { name: 'vote', event: 'logs voting' },
  { name: 'append', event: 'sends append' },
  { name: 'sync', event: 'syncs' },
];
const SYSTEM = { roles: ['leader'], recovery: {}, moments };

function planOf(spec, system = {}, names = ['partition', 'pause', 'kill']) {
  const nemeses = names.map((name) => findNemesis(name));
  return makePlan(
    { plan: null, seed: 1, timeLimitMs: 60_000, runtime: 'sim', ...spec },
    { nodes, nemeses, system: { ...SYSTEM, ...system }, intensity: null },
  );
}

const momentsOf = (plan) => [...new Set(plan.flatMap(({ moment }) => moment ?? []))].sort();
const timedKinds = (plan) => new Set(plan.flatMap(({ kind, moment }) => (moment ? [] : kind)));

it.each([
  ['sim', 'server', ['append', 'sync', 'vote']],
  ['process', 'program', ['append', 'vote']],
  ['process', 'server', ['vote']],
  ['docker', 'program', ['vote']],
])('aims at the moments that %s observes of a %s', (runtime, kind, expected) => {
  expect(
    momentsOf(planOf({ runtime }, { disks: kind === 'server' ? { fileSystem: {} } : {} })),
  ).toEqual(expected);
});

it.each(['overlapping', 'sequential'])(
  'keeps %s plans valid, with every nemesis',
  (faultSchedule) => {
    for (const names of [undefined, ['partition'], ['clock', 'loss']]) {
      for (let seed = 1; seed <= 30; seed++) {
        const spec = { seed, timeLimitMs: seed * 2_000 };
        const plan = planOf(spec, { faultSchedule }, names);
        const plain = planOf(spec, { faultSchedule, moments: [] }, names);
        expect(planProblems(plan, { nodes, ...spec })).toEqual([]);
        expect(timedKinds(plan)).toEqual(timedKinds(plain));
        if (spec.timeLimitMs >= 40_000) expect(momentsOf(plan)).toHaveLength(3);
      }
    }
  },
);

it('causes an election while the first faults are armed', () => {
  const [cause, armed] = planOf({}).filter(({ id }) => id.startsWith('m'));
  expect(cause).toMatchObject({ kind: 'kill', targets: { select: 'leader' } });
  expect(armed).toMatchObject({ kind: 'kill', at: cause.at, targets: { select: 'there' } });
});

it('drops no fault from the default run of an application', () => {
  const system = { roles: [], faultSchedule: 'sequential', recovery: { isApplication: true } };
  const plan = planOf({ coversFaults: true }, system);
  const plain = planOf({ coversFaults: true }, { ...system, moments: [] });
  expect(plan.map(({ id }) => id)).toEqual(expect.arrayContaining(plain.map(({ id }) => id)));
  expect(momentsOf(plan)).toHaveLength(3);
});

it('leaves the plans of bundled systems and findings unchanged', () => {
  const plain = planOf({}, { moments: [] });
  expect(planOf({}, { recovery: undefined })).toEqual(plain);
  expect(planOf({ finding: 'known' })).toEqual(plain);
});
