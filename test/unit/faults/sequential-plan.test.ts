// Generated plans for systems with `faultSchedule: sequential`.

import { expect, it } from 'vitest';
import { findNemesis } from '../../../nemeses/index.ts';
import { makePlan } from '../../../src/faults/plan/make-plan.ts';
import { APPLICATION_NEMESES } from '../../../src/system/application-nemeses.ts';

const KINDS = ['partition', 'kill', 'pause', 'connection'];
const SEEDS = Array.from({ length: 100 }, (_, seed) => seed);

function planOf(seed, faultSchedule, timeLimitMs = 30_000) {
  const nemeses = KINDS.map((name) => findNemesis(name));
  const parts = { nodes: ['app', 'db'], nemeses, system: { faultSchedule }, intensity: null };
  return makePlan({ plan: null, seed, timeLimitMs }, parts);
}

function calmShare(faultSchedule) {
  const times = Array.from({ length: 300 }, (_, index) => index * 100);
  const calm = SEEDS.flatMap((seed) => {
    const plan = planOf(seed, faultSchedule);
    return times.filter((time) => !plan.some(({ at, until }) => at <= time && time < until));
  });
  return calm.length / (times.length * SEEDS.length);
}

it('leaves an application time to serve', () => {
  expect(calmShare('sequential')).toBeGreaterThan(0.35);
  expect(calmShare(undefined)).toBeLessThan(0.15);
});

it('has every kind, within the run, and never twice at once', () => {
  for (const seed of SEEDS) {
    const plan = planOf(seed, 'sequential');
    expect(Math.max(...plan.map(({ until }) => until))).toBeLessThan(30_000);
    for (const kind of KINDS) {
      const edges = plan
        .filter((fault) => fault.kind === kind)
        .flatMap(({ at, until }) => [at, until]);
      expect(edges.length).toBeGreaterThan(0);
      expect(edges).toEqual([...new Set(edges)].sort((a, b) => a - b));
    }
  }
});

it('has a fault in a short run', () => {
  expect(planOf(1, 'sequential', 1_000)).toHaveLength(1);
});

it("kills and restarts each service within a minute in an application's default plan", () => {
  const nodes = ['app', 'db', 'worker'];
  const system = { faultSchedule: 'sequential', roles: [], recovery: { isApplication: true } };
  const nemeses = APPLICATION_NEMESES.map((name) => findNemesis(name));
  const restarts = nodes.flatMap((node) => [`kill ${node}`, `restart ${node}`]);
  for (const seed of SEEDS.slice(0, 30)) {
    const spec = { plan: null, seed, timeLimitMs: 30_000, coversFaults: true };
    const plan = makePlan(spec, { nodes, nemeses, system, intensity: null });
    expect(new Set(plan.map(({ kind }) => kind))).toEqual(new Set(APPLICATION_NEMESES));
    const aimed = plan.map(({ kind, targets }) => `${kind} ${targets?.nodes}`);
    expect(aimed).toEqual(expect.arrayContaining(restarts));
    expect(new Set(plan.map(({ id }) => id)).size).toBe(plan.length);
    const outage = plan.findIndex(({ at, until }) => until - at >= 10_000);
    expect(outage).toBeGreaterThan(plan.findLastIndex(({ targets }) => targets !== undefined));
    expect(plan.at(-1).until).toBeLessThan(60_000);
  }
});

it("gives each fault its own id if an application's default faults overlap", () => {
  const system = { faultSchedule: 'overlapping', roles: [], recovery: { isApplication: true } };
  const nemeses = APPLICATION_NEMESES.map((name) => findNemesis(name));
  for (const seed of SEEDS.slice(0, 10)) {
    const spec = { plan: null, seed, timeLimitMs: 30_000, coversFaults: true };
    const plan = makePlan(spec, { nodes: ['app', 'db'], nemeses, system, intensity: null });
    const ids = plan.map(({ id }) => id);
    expect(ids).toEqual([...new Set(ids)]);
  }
});
