// Shrinking what fails now and then, against made-up clusters: how likely each spec is to fail is
// known, and so is the time that a run takes.

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createRandom } from '../../../../src/base/random.ts';
import type { RunSpec } from '../../../../src/run/types.ts';
import type { PlannedFault } from '../../../../src/runtime/faults.ts';
import {
  type RealShrinkOptions,
  type RealShrunk,
  shrinkReal,
} from '../../../../src/search/shrink/shrink-real.ts';
import { withoutSpareTime } from '../../../../src/search/shrink/time-passes.ts';
import { raftKvSpec } from '../../../support/run-spec.ts';

const SIGNATURE = 'linearizable/nonlinearizable';

const plan: PlannedFault[] = Array.from({ length: 6 }, (_, place) => ({
  id: `f${place + 1}`,
  kind: 'kill',
  at: 500 + place * 2_000,
  until: 2_000 + place * 2_000,
  targets: { select: 'leader' },
}));

const original = raftKvSpec({ runtime: 'process', plan, timeLimitMs: 15_000 });

/** A cluster that fails with a chance that depends on the spec. */
interface World {
  readonly seed: number;
  readonly chance: (spec: RunSpec) => number;
  /** What a run takes beside its main phase: this, and up to `jitterMs` more. */
  readonly overheadMs: number;
  readonly jitterMs: number;
}

interface Made {
  readonly spec: RunSpec;
  readonly signatures: readonly string[];
}

interface Shrinking extends RealShrunk<Made> {
  readonly tookMs: number;
}

async function shrinkIn(
  { seed, chance, overheadMs, jitterMs }: World,
  { budgetMs = Number.POSITIVE_INFINITY, runsMax = Number.POSITIVE_INFINITY } = {},
): Promise<Shrinking> {
  const random = createRandom(seed);
  let now = 0;
  let runs = 0;
  const run: RealShrinkOptions<Made>['run'] = async (spec) => {
    expect(runs, 'nothing is run after the end').toBeLessThanOrEqual(runsMax);
    if (++runs > runsMax) return null;
    now += spec.timeLimitMs + overheadMs + random.int(jitterMs + 1);
    const fails = random.int(1_000) < chance(spec) * 1_000;
    return { spec, signatures: [fails ? SIGNATURE : 'liveness/no-progress'] };
  };
  const limits = { budgetMs, overheadMs, now: () => now };
  const shrunk = await shrinkReal({ spec: original, signature: SIGNATURE, run, ...limits });
  return { ...shrunk, tookMs: now };
}

/** What a failure needs, and how likely it then is. */
const needs = fc.record({
  faults: fc.subarray(plan.map(({ id }) => id)),
  timeLimitMs: fc.integer({ min: 0, max: 15_000 }),
  concurrency: fc.integer({ min: 1, max: 10 }),
  keys: fc.integer({ min: 1, max: 5 }),
});
type Needs = typeof needs extends fc.Arbitrary<infer T> ? T : never;

function meets(spec: RunSpec, { faults, timeLimitMs, concurrency, keys }: Needs): boolean {
  const ids = (spec.plan ?? []).map(({ id }) => id);
  const isLarge = spec.concurrency >= concurrency && spec.keys >= keys;
  return isLarge && spec.timeLimitMs >= timeLimitMs && faults.every((id) => ids.includes(id));
}

const worlds = fc
  .record({
    seed: fc.nat(),
    needed: needs,
    percent: fc.integer({ min: 1, max: 100 }),
    overheadMs: fc.integer({ min: 0, max: 10_000 }),
    jitterMs: fc.integer({ min: 0, max: 5_000 }),
  })
  .map(({ needed, percent, ...world }) => ({
    ...world,
    needed,
    chance: (spec: RunSpec) => (meets(spec, needed) ? percent / 100 : 0),
  }));

describe('shrinking what fails now and then', () => {
  it('ends, and never keeps what cannot fail', async () => {
    await fc.assert(
      fc.asyncProperty(worlds, async (world) => {
        const { smallest, original: before } = await shrinkIn(world);
        if (smallest === null) {
          expect(before.hits / before.of).toBeLessThan(0.2);
          return;
        }
        expect(world.chance(smallest.spec)).toBeGreaterThan(0);
        expect(smallest.failing).toMatchObject({ spec: smallest.spec, signatures: [SIGNATURE] });
        expect(smallest.hits / smallest.of).toBeGreaterThanOrEqual(before.hits / before.of / 2);
      }),
    );
  });

  it('keeps to its budget, but for what the last run takes longer than those before', async () => {
    const budgets = fc.integer({ min: 25_000, max: 30 * 60_000 });
    await fc.assert(
      fc.asyncProperty(worlds, budgets, async (world, budgetMs) => {
        const { tookMs, smallest } = await shrinkIn(world, { budgetMs });
        expect(tookMs).toBeLessThanOrEqual(budgetMs + world.jitterMs);
        if (smallest !== null) expect(world.chance(smallest.spec)).toBeGreaterThan(0);
      }),
    );
  });

  it('keeps the smallest so far where it is interrupted, and runs nothing more', async () => {
    await fc.assert(
      fc.asyncProperty(worlds, fc.nat({ max: 60 }), async (world, runsMax) => {
        const { smallest, runs } = await shrinkIn(world, { runsMax });
        expect(runs).toBeLessThanOrEqual(runsMax);
        if (smallest !== null) expect(smallest.failing?.spec).toEqual(smallest.spec);
      }),
    );
  });

  it('leaves the faults that the failure needs and no others, where it never fails to show', async () => {
    await fc.assert(
      fc.asyncProperty(needs, async (needed) => {
        const chance = (spec: RunSpec): number => (meets(spec, needed) ? 1 : 0);
        const world = { seed: 1, chance, overheadMs: 0, jitterMs: 0 };
        const { smallest } = await shrinkIn(world);
        expect(smallest?.hits).toBe(smallest?.of);
        expect(smallest?.spec.plan?.map(({ id }) => id)).toEqual(needed.faults);
        expect(smallest?.spec.concurrency).toBeLessThan(2 * needed.concurrency);
        expect(smallest?.spec.keys).toBeLessThan(2 * needed.keys);
        expect(smallest?.spec.script).toBeNull();
      }),
    );
  });

  it('gives up what failed twice by luck', async () => {
    let lucky = 2;
    const chance = ({ plan: faults }: RunSpec): number => {
      if (faults?.some(({ id }) => id === 'f3')) return 1;
      return lucky-- > 0 ? 1 : 0;
    };
    const { smallest } = await shrinkIn({ seed: 1, chance, overheadMs: 0, jitterMs: 0 });
    expect(smallest?.spec.plan?.map(({ id }) => id)).toEqual(['f3']);
  });

  it('refuses what seldom fails as soon as that is certain', async () => {
    const world = { seed: 1, chance: () => 0, overheadMs: 0, jitterMs: 0 };
    const { original: before, smallest, runs } = await shrinkIn(world);
    expect(before).toMatchObject({ hits: 0, of: 9, failing: null });
    expect({ smallest, runs }).toEqual({ smallest: null, runs: 9 });
  });
});

it('limits only a run of scenarios to twice the time that it took', () => {
  const spec = { ...original, plan: [{ id: 's1', kind: 'scenario', at: 0, until: 15_000 }] };
  const durationsMs = { main: 2_900 };
  expect(withoutSpareTime(original, { durationsMs })).toBe(original);
  expect(withoutSpareTime(spec, { durationsMs, scenarios: [] })).toMatchObject({
    timeLimitMs: 6_000,
    plan: [{ until: 6_000 }],
  });
});
