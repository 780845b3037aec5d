import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { createRandom } from '../../../src/base/random.ts';
import { planProblems, unbearableFaults } from '../../../src/faults/plan/rules.ts';
import type { Op } from '../../../src/history/types.ts';
import { bundled } from '../../../src/registry/registry.ts';
import { usualSpec } from '../../../src/run/defaults.ts';
import type { RunSpec } from '../../../src/run/types.ts';
import type { FaultPlan } from '../../../src/runtime/faults.ts';
import { Corpus } from '../../../src/search/guided/corpus.ts';
import { CorpusFolder } from '../../../src/search/guided/corpus-folder.ts';
import { FactCollector } from '../../../src/search/guided/facts.ts';
import { planOf, successorOf } from '../../../src/search/guided/successors.ts';
import type { SeedJob } from '../../../src/search/seed-job.ts';
import { profileOf } from '../../../src/search/simulate.ts';
import { specOfSeed } from '../../../src/search/simulate-seed.ts';
import { nodeNames } from '../../../src/system/node-names.ts';
import { lockServer } from '../../../systems/lock-server/index.ts';
import { raftKv } from '../../../systems/raft-kv/index.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

describe('the facts of a run', () => {
  function factsOf(deeds: readonly (readonly [node: string, what: string])[]): readonly number[] {
    const collector = new FactCollector();
    for (const [time, [node, what]] of deeds.entries()) {
      collector.observe(time, node, 'logs', what, 0);
    }
    return collector.facts.map(([fact]) => fact);
  }

  it('are the same whichever node it was', () => {
    const deeds = [
      ['n1', 'leads'],
      ['n2', 'follows'],
      ['n1', 'steps down'],
    ] as const;
    const other = { n1: 'n3', n2: 'n1' } as const;
    const renamed = deeds.map(([node, what]) => [other[node], what] as const);
    expect(factsOf(renamed)).toEqual(factsOf(deeds));
  });

  it('tell orders, numbers and situations apart', () => {
    const one = factsOf([
      ['n1', 'a'],
      ['n1', 'b'],
    ]);
    const reversed = factsOf([
      ['n1', 'b'],
      ['n1', 'a'],
    ]);
    const apart = factsOf([
      ['n1', 'a'],
      ['n2', 'b'],
    ]);
    expect(new Set([one, reversed, apart].map((facts) => facts.join())).size).toBe(3);
    const often = factsOf(Array.from({ length: 8 }, () => ['n1', 'a'] as const));
    const oftener = factsOf(Array.from({ length: 9 }, () => ['n1', 'a'] as const));
    expect(oftener).toEqual(often);
    expect(factsOf(Array.from({ length: 7 }, () => ['n1', 'a'] as const))).not.toEqual(often);
  });
});

describe('the facts of a history and of faults', () => {
  const ok = (ms: number, f: string, value: number): Op => {
    return { index: 0, time: ms * 1e6, type: 'ok', process: 0, f, key: 'k', value };
  };
  function factsOf(...ops: readonly Op[]): readonly number[] {
    const collector = new FactCollector();
    for (const op of ops) collector.op(op);
    return collector.facts.map(([fact]) => fact);
  }

  it('say by orders of magnitude for how long an old value could be read', () => {
    const stale = (ms: number) => factsOf(ok(0, 'write', 2), ok(ms, 'read', 1));
    expect(factsOf(ok(0, 'write', 2), ok(500, 'read', 2))).toEqual([]);
    expect(stale(1)).toEqual([]);
    expect(stale(70)).toHaveLength(1);
    expect(stale(70)).toEqual(stale(120));
    expect(stale(70)).not.toEqual(stale(140));
  });

  it('and for how long nothing of a kind succeeded', () => {
    const still = (ms: number) => factsOf(ok(0, 'add', 1), ok(ms, 'add', 2));
    expect(new Set([still(1), still(100), still(3_000)].map(String)).size).toBe(3);
  });

  it('tell apart whom a fault struck, and how the system was', () => {
    const collector = new FactCollector();
    const hit = { size: 'one', phase: 'healthy', roles: ['leader'] } as const;
    const hits = [hit, hit, { ...hit, roles: ['follower'] }, { ...hit, phase: 'stalled' }] as const;
    collector.struck(hits.map((each, place) => ({ kind: 'kill', hit: each, injectedAt: place })));
    expect(collector.facts.map(([, time]) => time)).toEqual([0, 2, 3]);
  });
});

describe('what goes on from a run', () => {
  const spec: RunSpec = { ...usualSpec(raftKv, 'sim', 1), nemesis: ['kill'], profile: 'swarm' };
  const successorsOf = (from: RunSpec): readonly RunSpec[] =>
    Array.from({ length: 300 }, (_, seed) => {
      const parts = { registry: bundled, random: createRandom(seed), open: [], other: from };
      return successorOf({ spec: from, facts: [[1, 5e9, 700]] }, parts);
    });
  const waiting = (plan: FaultPlan | null): number =>
    plan?.filter(({ moment }) => moment !== undefined).length ?? 0;

  it('may have the same faults in another world', () => {
    const elsewhere = successorsOf(spec).find(({ seed }) => seed !== spec.seed) ?? expect.fail();
    expect(elsewhere.plan).toEqual(planOf(spec, bundled));
    expect(profileOf(elsewhere)).not.toEqual(profileOf(spec));
  });

  it('may have one more fault in wait for a moment, but never all', () => {
    const [first = expect.fail(), second = expect.fail()] = planOf(
      { ...spec, profile: null },
      bundled,
    );
    const plans = (plan: FaultPlan) =>
      successorsOf({ ...spec, plan }).flatMap((each) => (each.plan === null ? [] : [each.plan]));
    expect(plans([first, second]).map(waiting)).toContain(1);
    for (const plan of plans([first])) expect(plan.length).toBeGreaterThan(waiting(plan));
  });

  it('may hold up a message from just before what was new, unless none may be late', () => {
    const fates = successorsOf(spec).flatMap((each) => each.fates ?? []);
    expect(fates.length).toBeGreaterThan(0);
    for (const { id, fate } of fates) expect([fate, id >= 680 && id < 700]).toEqual(['late', true]);
    const prompt = successorsOf({ ...spec, promptNetwork: true });
    expect(prompt.flatMap((each) => each.fates ?? [])).toEqual([]);
  });
});

describe('a corpus', () => {
  const spec: RunSpec = {
    ...usualSpec(raftKv, 'sim', 1),
    nemesis: ['partition', 'kill', 'pause', 'disk'],
    profile: 'swarm',
  };
  const jobOf = (seed: number): SeedJob => ({
    spec: { ...spec, seed, profile: null },
    roughness: 'swarm',
    open: ['nodes', 'rate', 'options'],
  });

  it('counts what no run before was like', () => {
    const corpus = new Corpus(bundled);
    expect(
      corpus.add(spec, [
        [1, 0],
        [2, 5],
      ]),
    ).toBe(2);
    expect(
      corpus.add(spec, [
        [2, 1],
        [3, 7],
      ]),
    ).toBe(1);
    expect(corpus.add(spec, [[1, 1]])).toBe(0);
  });

  it('goes on from what was new in one run of ten', () => {
    const corpus = new Corpus(bundled);
    for (let seed = 1; seed <= 8; seed++) corpus.add({ ...spec, seed }, [[seed, seed * 1e9]]);
    const jobs = Array.from({ length: 500 }, (_, place) => corpus.next(jobOf(100 + place)));
    // A seed that is drawn anew has its world still to draw.
    const anew = jobs.filter((job) => job.spec.profile === null);
    expect(anew.length / jobs.length).toBeGreaterThan(0.85);
    expect(anew.length / jobs.length).toBeLessThan(0.95);
    const successors = jobs.filter((job) => !anew.includes(job)).map((job) => job.spec);
    expect(successors.some(({ branches = [] }) => branches.length > 0)).toBe(true);
    expect(successors.some(({ rate }) => rate !== spec.rate)).toBe(true);
    for (const { plan, nodes, timeLimitMs } of successors) {
      if (plan === null) continue;
      const limits = { nodes: nodeNames({ nodes }), timeLimitMs, roles: raftKv.roles };
      expect(planProblems(plan, limits)).toEqual([]);
      expect(unbearableFaults(plan, limits.nodes, raftKv.disks ?? expect.fail())).toEqual([]);
    }
  });

  it('begins with what failed in the last search, once for each way to fail', () => {
    const path = temporaryFolder('corpus');
    const next = (): Corpus => new Corpus(bundled, new CorpusFolder(path, 'a'));
    const last = next();
    last.addFailure({ ...spec, seed: 7 }, 'a way to fail');
    last.addFailure({ ...spec, seed: 8 }, 'a way to fail');
    last.addFailure({ ...spec, seed: 9 }, 'another');
    const corpus = next();
    const first = [1, 2].map((seed) => corpus.next(jobOf(seed)).spec);
    expect(first.map(({ seed }) => seed).sort()).toEqual([7, 9]);
    expect(corpus.next(jobOf(3)).spec.profile).toBeNull();
    corpus.addFailure({ ...spec, seed: 7 }, 'a way to fail');
    expect(readdirSync(path)).toHaveLength(2);
  });

  it('draws what faults have hardly met', () => {
    const corpus = new Corpus(bundled);
    const nemesis = ['partition', 'kill'];
    const [often, ...others] = lockServer.workloads;
    for (const kind of nemesis) {
      corpus.reached({ [`met ${kind} one healthy ${often} leader`]: 9 });
      corpus.reached({ [`idle ${kind} one healthy ${others[0]} leader`]: 9 });
    }
    const usual = { ...usualSpec(lockServer, 'sim', 1), nemesis };
    const drawn = Array.from({ length: 40 }, (_, place) => {
      const spec = { ...usual, seed: place + 1 };
      const job = { spec, roughness: 'swarm', open: ['workload'] } as const;
      return specOfSeed(corpus.next(job), bundled).workload;
    });
    expect(new Set(drawn)).toEqual(new Set(lockServer.workloads));
    expect(drawn.filter((workload) => workload === often).length).toBeLessThan(5);
  });

  it('draws as a random search does once all have met, however unevenly', () => {
    const corpus = new Corpus(bundled);
    const nemesis = ['partition', 'kill', 'pause', 'clock', 'loss', 'disk'];
    const usual = { ...usualSpec(lockServer, 'sim', 1), nemesis };
    for (const [place, kind] of nemesis.entries()) {
      corpus.reached({ [`met ${kind} one healthy ${usual.workload} leader`]: 10 ** place });
    }
    const seeds = Array.from({ length: 20 }, (_, place) => place + 1);
    const drawn = seeds.map((seed) =>
      corpus.next({ spec: { ...usual, seed }, roughness: 'swarm' }),
    );
    expect(drawn.map(({ spec }) => spec.seed)).toEqual(seeds);
  });
});
