// Shrinks runs of fake clusters, whose failure rates and durations are known.

import { setImmediate } from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { scenarioOf } from '../../../../nemeses/index.ts';
import { scenarioNamed } from '../../../../nemeses/scenario/catalog.ts';
import { createRandom } from '../../../../src/base/random.ts';
import { realReportOf, shrunkLines } from '../../../../src/cli/run/shrink-report.ts';
import { originalId, repetitionOf } from '../../../../src/faults/plan/repetition.ts';
import { planProblems } from '../../../../src/faults/plan/rules.ts';
import type { RunSpec } from '../../../../src/run/types.ts';
import {
  type RealShrinkOptions,
  rateOfOriginal,
  rateOfResult,
  shrinkReal,
} from '../../../../src/search/shrink/real/search.ts';
import { rolesHit, suspectsOf, witnessTimes } from '../../../../src/search/shrink/real/witness.ts';
import { raftKvSpec } from '../../../support/run-spec.ts';
import { scaled } from '../../../support/tiers.ts';

const plan = Array.from({ length: 8 }, (_, index) => ({
  id: `f${index + 1}`,
  kind: 'kill',
  at: 1_000 + index * 4_000,
  until: 3_000 + index * 4_000,
  targets: { select: 'one' },
}));
const records = plan.map(({ id, at, until }) => ({
  id,
  injectedAt: at * 1e6,
  healedAt: until * 1e6,
}));
const stored = raftKvSpec({ runtime: 'process', plan, timeLimitMs: 35_000, nodes: 3 });
const DURING_F5 = 18e9;

const idsOf = (spec: RunSpec): string[] => spec.plan.map(({ id }) => id);
const has = (spec: RunSpec, ...ids: string[]): boolean =>
  ids.every((id) => idsOf(spec).includes(id));
const runMs = ({ timeLimitMs }: RunSpec): number => timeLimitMs + 10_000;

/** `chance` gets the number of earlier runs of the same spec. */
async function shrink(
  chance: (spec: RunSpec, earlier: number) => number | boolean,
  {
    seed = 1,
    jobs = 4,
    runsMax = Infinity,
    ...options
  }: Partial<RealShrinkOptions> & Record<string, unknown> = {},
) {
  const random = createRandom(seed);
  const begun: RunSpec[] = [];
  const running: { endMs: number; end(): void }[] = [];
  let [now, peak] = [0, 0];
  const clusters = {
    jobs,
    get isClosed() {
      return begun.length >= runsMax;
    },
    async run(next: () => RunSpec | null) {
      const spec = next();
      if (spec === null) return null;
      const rate = Number(chance(spec, begun.filter((each) => each === spec).length));
      begun.push(spec);
      await new Promise<void>((end) => {
        peak = Math.max(peak, running.push({ endMs: now + runMs(spec), end }));
        void setImmediate().then(() => {
          const first = running.sort((a, b) => a.endMs - b.endMs).shift();
          now = first.endMs;
          first.end();
        });
      });
      return { failing: random.int(1_000) < rate * 1_000 ? 'run' : null };
    },
  };
  const shrunk = await shrinkReal({
    ...{ spec: stored, records, witness: [DURING_F5], roles: new Map(), clusters, runMs },
    ...{ budgetMs: Infinity, settleAfterMs: Infinity, elapsedMs: () => now },
    isPossible: (spec) =>
      planProblems(spec.plan, { ...spec, nodes: ['n1', 'n2', 'n3'] }).length === 0,
    ...options,
  });
  expect(running).toEqual([]);
  const { notes } = realReportOf(
    { signature: 'a/b' },
    shrunk,
    { ...clusters, otherIds: new Set() },
    now,
  );
  return { ...shrunk, spec: shrunk.smallest?.spec, begun, peak, tookMs: now, notes };
}

it.each([
  [
    'leader-loses-power',
    ({ steps }) => steps.some(({ inject, on }) => inject === 'power' && on === 'leader'),
  ],
  ['majority-loses-power', ({ name }) => name === 'majority-loses-power'],
])(
  'names %s as the trigger of a finding that a sweep has not confirmed',
  async (scenario, fails) => {
    const shared = ['bridge', 'majority-loses-power'].map((name, index) => ({
      ...{ id: `s${index + 1}`, kind: 'scenario', at: 0, until: 35_000, mayMiss: true },
      params: { name, steps: scenarioNamed(name).steps },
    }));
    const shrunk = await shrink((spec) => spec.plan.map(scenarioOf).some(fails), {
      spec: { ...stored, plan: shared },
      suspect: shared[1],
    });
    expect(idsOf(shrunk.begun[0])).toEqual(['s2']);
    const { trigger } = realReportOf({ signature: 'a/b' }, shrunk, { otherIds: new Set() }, 0);
    expect(trigger.text).toContain(`(scenario ${scenario})`);
  },
);

describe('the search', () => {
  it('starts with the fault at the witness, and never runs the stored plan', async () => {
    const { begun, spec, original, confirmation, peak } = await shrink((each) => has(each, 'f5'));
    expect(idsOf(begun[0])).toEqual(['f5']);
    expect(spec).toMatchObject({
      plan: [{ at: 3_000, until: 5_000 }],
      timeLimitMs: 8_000,
      keys: 1,
      concurrency: 3,
    });
    expect([original.of, confirmation, peak]).toEqual([0, { hits: 4, of: 4 }, 4]);
    expect(begun.length).toBeLessThan(22);
  });

  it('leaves exactly the necessary faults, wherever the witness is', async () =>
    await fc.assert(
      fc.property(fc.subarray(idsOf(stored)), fc.integer({ min: 1, max: 8 }), async (ids, jobs) => {
        const { spec, peak } = await shrink((each) => has(each, ...ids), { jobs });
        expect(idsOf(spec)).toEqual(ids);
        expect(peak).toBeLessThanOrEqual(jobs);
      }),
      { numRuns: scaled(400) },
    ));

  it('keeps to its limits, and never keeps a plan that cannot fail', async () =>
    await fc.assert(
      fc.property(
        fc.record({ seed: fc.nat(), budgetMs: fc.nat(3e6), runsMax: fc.nat(300) }),
        fc.nat(10),
        async (limits, tenths) => {
          const {
            spec = stored,
            tookMs,
            begun,
          } = await shrink((each) => has(each, 'f2', 'f5') && tenths / 10, limits);
          expect(has(spec, 'f2', 'f5')).toBe(true);
          expect(tookMs).toBeLessThanOrEqual(limits.budgetMs);
          expect(begun.length).toBeLessThanOrEqual(limits.runsMax);
        },
      ),
      { numRuns: scaled(400) },
    ));

  it('keeps the time of a fault that must come late', async () => {
    const { spec } = await shrink((each) =>
      each.plan.some(({ id, at }) => id === 'f5' && at > 15_000),
    );
    expect(spec.plan).toEqual([plan[4]]);
  });

  it('gives the likeliest fault more time before it tries other faults', async () => {
    const { spec, begun } = await shrink((each) =>
      each.plan.some(({ at, until }) => at > 5_000 && until - at > 3_000),
    );
    expect(spec.plan).toEqual([{ ...plan[4], at: 8_000, until: 12_000 }]);
    expect(begun[1].plan).toEqual(spec.plan);
  });

  it('aims a fault at the role that it hit', async () => {
    const faults = [{ id: 'f5', hit: { size: 'one', roles: ['primary'] } }];
    const { spec } = await shrink((each) => has(each, 'f5'), {
      roles: rolesHit({ faults, failovers: 1 }),
    });
    expect(spec.plan).toMatchObject([{ targets: { select: 'leader' } }]);
    expect(rolesHit({ faults }).size).toBe(0);
  });

  it.each([
    ['rarely fails', (earlier: number) => earlier % 3 === 0],
    ['passed by luck', (earlier: number) => earlier < 3],
  ])('prefers a reliable plan to a shorter one that %s', async (_, alone) => {
    const { spec } = await shrink(
      (each, earlier) => has(each, 'f4', 'f5') || (has(each, 'f5') && alone(earlier)),
    );
    expect(idsOf(spec)).toEqual(['f4', 'f5']);
  });

  it('repeats a fault if that makes the failure reliable', async () => {
    const { spec } = await shrink(
      (each, earlier) => has(each, 'f5', 'f5#2', 'f5#3') || (has(each, 'f5') && earlier % 3 === 0),
    );
    expect(idsOf(spec)).toEqual(['f5', 'f5#2', 'f5#3']);
  });

  it('shrinks a failure that no plan shows often', async () => {
    const { spec, confirmation } = await shrink(
      (each, earlier) => has(each, 'f5') && earlier % 4 === 3,
    );
    expect(idsOf(spec)).toEqual(['f5']);
    expect(confirmation.hits / confirmation.of).toBeLessThan(0.5);
  });

  it('settles for a small plan, and says so', async () => {
    const { spec, notes, confirmation } = await shrink((each) => has(each, 'f5'), {
      settleAfterMs: 0,
    });
    expect([idsOf(spec), spec.keys, confirmation.hits]).toEqual([['f5'], stored.keys, 4]);
    expect(notes).toEqual([expect.stringContaining('--budget')]);
  });

  it('has no result if the finding does not recur', async () => {
    const { smallest, original } = await shrink(() => 0);
    expect([smallest, original.of]).toEqual([null, 9]);
  });

  it('says why it removed nothing', async () => {
    const { notes } = await shrink((each) => has(each, ...idsOf(stored)));
    expect(notes.join()).toMatch(
      /^No fault was removed, because \d+ smaller plans showed the finding in 0 of \d+ runs\.$/,
    );
  });

  it('does not blame the smaller plans if time ran out', async () => {
    const { notes } = await shrink(() => 0, { budgetMs: 20_000 });
    expect(notes[0]).toMatch(/^No fault was removed in the time available; /);
  });

  it('removes other scenarios, a trigger, and steps with their waits and heals', async () => {
    const needed = [{ inject: 'isolate', on: 'leader' }, { await: 'failover' }];
    const steps = [
      ...[{ inject: 'pause', on: 'follower' }, { await: 'snapshot' }, { heal: 'follower' }],
      ...[...needed, { await: 'writes' }, { heal: 'all' }, { promote: 'leader' }],
    ];
    const params = {
      name: 'long',
      steps,
      trigger: { event: 'becomes leader', inject: 'kill', on: 'there' },
    };
    const scenarios = ['s1', 's2'].map((id) => ({
      id,
      kind: 'scenario',
      at: 0,
      until: 35_000,
      params,
    }));
    const { spec } = await shrink(
      (each) =>
        each.plan.some((fault) => needed.every((step) => scenarioOf(fault).steps.includes(step))),
      { spec: { ...stored, plan: scenarios }, records: [{ ...records[4], id: 's2.1' }] },
    );
    expect(spec.plan).toEqual([{ ...scenarios[1], params: { steps: needed } }]);
  });

  it('never waits for the time limit of a scenario that it has removed', async () => {
    const params = { steps: [{ inject: 'isolate', on: 'leader' }, { await: 'failover' }] };
    const scenario = { id: 's1', kind: 'scenario', at: 0, until: 600_000, params };
    const { begun } = await shrink((each) => has(each, 's1'), {
      spec: { ...stored, plan: [scenario], timeLimitMs: 600_000 },
      records: [{ ...records[4], id: 's1.1' }],
    });
    const withoutFaults = begun.filter((each) => each.plan.length === 0);
    expect(new Set(withoutFaults.map(({ timeLimitMs }) => timeLimitMs))).toEqual(new Set([10_000]));
  });
});

describe('a rare failure', () => {
  const steps = scenarioNamed('leader-isolated').steps;
  const params = { name: 'leader-isolated', steps };
  const scenario = { id: 's1', kind: 'scenario', at: 0, until: 35_000, params };
  const turnsOf = (spec: RunSpec, id: string): number =>
    spec.plan.filter((fault) => originalId(fault) === id).length;
  const ofScenario = (fault) => ({
    spec: { ...stored, plan: [fault] },
    records: [{ ...records[4], id: 's1.1' }],
  });

  it.each([
    ['f5', {}],
    ['s1', ofScenario(scenario)],
  ])('recurs if its trigger %s is repeated on each cluster', async (id, options) => {
    const shrunk = await shrink((each) => turnsOf(each, id) > 20, options);
    const { trigger, times } = repetitionOf(shrunk.spec.plan);
    expect([trigger.map(originalId), times]).toEqual([[id], 32]);
    expect(rateOfResult(shrunk)).toEqual({ hits: 4, of: 4 });
    expect(shrunk.notes).toEqual([expect.stringContaining('32 times on one cluster')]);
  });

  it('is reduced in all repetitions at once, and printed once', async () => {
    const isolates = (fault) => scenarioOf(fault)?.steps.includes(steps[0]);
    const shrunk = await shrink(
      (each) => each.plan.filter(isolates).length > 20,
      ofScenario(scenario),
    );
    const report = realReportOf({ signature: 'a/b' }, shrunk, { otherIds: new Set() }, 0);
    expect(report.trigger.scenario).toBe('leader-isolated');
    expect(report.after).toMatchObject({ faults: 32, repetitions: 32 });
    const lines = shrunkLines(report, shrunk.spec).filter(([text]) =>
      `${text}`.includes('inject='),
    );
    expect(lines).toEqual([['  inject=isolate on=leader']]);
  });

  it('is saved after a single failure, which gives verify no rate', async () => {
    const shrunk = await shrink((each, earlier) => turnsOf(each, 'f5') > 20 && earlier === 0);
    expect([shrunk.smallest.hits, rateOfResult(shrunk)]).toEqual([1, { hits: 0, of: 9 }]);
    expect(shrunk.notes.join()).toContain('It failed only once');
  });

  it('may miss its event in some repetitions, but no step', async () => {
    const trigger = { event: 'becomes leader', inject: 'kill', on: 'there' };
    const missable = async (fault) => {
      const { spec } = await shrink((each) => each.plan.length > 20, {
        ...ofScenario(fault),
        settleAfterMs: 0,
      });
      return [...new Set(spec.plan.map(({ mayMiss }) => mayMiss))];
    };
    expect(await missable({ ...scenario, params: { steps, trigger } })).toEqual([true]);
    expect(await missable({ ...scenario, mayMiss: true })).toEqual([undefined]);
  });

  it('of one attempt in fifty is usually saved within the default budget, with its rate', async () => {
    const chance = (spec: RunSpec): number => 1 - 0.98 ** turnsOf(spec, 'f5');
    const limits = { budgetMs: 1_200_000, settleAfterMs: 120_000 };
    const all = [];
    for (let seed = 0; seed < 20; seed++) all.push(await shrink(chance, { ...limits, seed }));
    const saved = all.filter(({ spec }) => spec !== undefined && turnsOf(spec, 'f5') > 3);
    expect(saved.length).toBeGreaterThanOrEqual(16);
    for (const each of saved) expect(rateOfResult(each).of).toBeGreaterThan(0);
  });

  it.each([
    [
      'counts the search beside a lucky confirmation',
      { hits: 2, of: 9 },
      { hits: 2, of: 2 },
      { hits: 3, of: 10 },
    ],
    [
      'has that of the search, less one hit',
      { hits: 2, of: 9 },
      { hits: 0, of: 0 },
      { hits: 1, of: 8 },
    ],
    ['counts a failed confirmation', { hits: 2, of: 5 }, { hits: 0, of: 6 }, { hits: 1, of: 10 }],
    [
      'has no rate if the search flatters it',
      { hits: 3, of: 3 },
      { hits: 0, of: 0 },
      { hits: 0, of: 0 },
    ],
  ])('%s', (_, smallest, confirmation, rate) => {
    expect(rateOfResult({ smallest, confirmation })).toEqual(rate);
  });
});

describe('the witness', () => {
  it('comes from the diagnosis, or else from the anomaly', () => {
    const anomalies = [
      { kind: 'a', ops: [0] },
      { kind: 'b', ops: [], details: { time: 7 } },
    ];
    const checkers = {
      c: { verdict: 'invalid', anomalies, diagnoses: [{ id: 'lost-write', ops: [1] }] },
    };
    const findings = [
      { signature: 'c/a', id: 'lost-write' },
      { signature: 'c/a' },
      { signature: 'c/b' },
    ];
    const history = [{ time: 10 }, { time: 20 }];
    expect(findings.map((each) => witnessTimes({ checkers }, each, history))).toEqual([
      [20],
      [10],
      [7],
    ]);
  });

  it('of a write that a final read misses points to the next fault', () => {
    expect(suspectsOf(plan, records, [8e9, 40e9]).near[0]).toEqual([plan[2]]);
  });
});

it("prints a race's operation and functions in the shrunk plan", () => {
  const report = {
    before: { runs: 0, faults: 1, steps: 3, threads: 1, keys: 1 },
    after: null,
    notes: [],
    attempts: 1,
    wallMs: 0,
  };
  const params = { steps: [{ race: 'all' }], race: { operation: 'trim', functions: ['copy'] } };
  expect(shrunkLines(report, { plan: [{ id: 's1', kind: 'scenario', params }] }).at(-1)).toEqual([
    '  race=all operation=trim functions=["copy"]',
  ]);
});

it.each([2, Infinity])(
  'counts failed attempts against the stored run (%d runs)',
  async (runsMax) => {
    const { hits, of } = rateOfOriginal(await shrink(() => false, { runsMax }));
    expect([hits, of > 0]).toEqual([0, true]);
  },
);
