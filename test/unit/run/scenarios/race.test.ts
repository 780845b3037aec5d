// Races on fake servers, in virtual time. n1 leads, so n2 is the follower.

import { describe, expect, it } from 'vitest';
import { fewerSteps } from '../../../../nemeses/scenario/fewer-steps.ts';
import { hasTransition } from '../../../../nemeses/scenario/race.ts';
import { crashUnderLoad, transitions } from '../../../../nemeses/scenario/transitions.ts';
import { sleep } from '../../../../src/base/clock.ts';
import { planProblems } from '../../../../src/faults/plan/rules.ts';
import { fail } from '../../../../src/library/ordeal.ts';
import { scenarioNotes } from '../../../../src/report/overview/scenarios.ts';
import { LIMITS } from '../../../../src/runtime/sandbox/functions/problems.ts';
import { raceOperations } from '../../../../src/system/race-operations.ts';
import { FakeStore } from '../support/fake-store.ts';

const RESTART = [{ inject: 'kill', on: 'follower' }, { await: 'writes' }, { race: 'follower' }];
const LOAD = transitions[0].steps;
const operation = 'compact';
const holdAt = 'file rename new to db';
const refuse = () => Promise.reject(new Error('busy'));

const planOf = (race, steps = RESTART, fields = {}) => [
  { id: 's1', kind: 'scenario', at: 0, until: 100_000, params: { steps, race }, ...fields },
];

class Racer extends FakeStore {
  readonly compacted: string[] = [];
  readonly rules = new Map();
  readonly #listeners = [];
  limit: string | undefined;
  compact = (_node: string) => sleep(this.clock, 100);
  functions = {
    setTrace: async (node, rule) =>
      void this.rules.set(node, rule && { ...rule, reached: new Set() }),
    traceStatus: async () => ({ functions: this.limit ? 0 : 1, unknown: [], limit: this.limit }),
    watchHits: (listener, signal) => this.#listeners.push({ listener, signal }),
  };

  enter(node: string, name: string): void {
    const rule = this.rules.get(node);
    const heldMs =
      rule?.type === 'observe' ? 0 : rule?.functions.find((each) => each.name === name)?.delayMs;
    if (heldMs === undefined || rule.reached.has(name)) return;
    rule.reached.add(name);
    for (const { listener, signal } of this.#listeners)
      if (!signal.aborted) listener(node, { name, offset: 0, sites: 2, heldMs });
  }

  atRestart(act: (node: string) => unknown): this {
    this.exitsAtStart = (node) => {
      this.clock.setTimer(10, () => act(node));
      return false;
    };
    return this;
  }

  async race(plan, fields = {}) {
    const run = ({ home }) => this.compacted.push(home) && this.compact(home);
    const status = ({ home }) => ({ role: home === 'n1' ? 'leader' : 'follower' });
    const system = { status, maintenance: [{ name: operation, run }], ...fields };
    const results = await this.test(system, { plan, timeLimitMs: 100_000, rate: 10 });
    return { ...results, record: results.scenarios[0] };
  }
}

describe('the operation of a race', () => {
  it('does not run without params.race', async () => {
    const { verdict, record, faults } = await new Racer().race(planOf(undefined));
    expect([verdict, record.race, faults.length]).toEqual(['valid', undefined, 1]);
  });

  it('runs only on the affected node, and is recorded', async () => {
    const servers = new Racer();
    const plan = planOf({ operation });
    const results = await servers.race(plan);
    const { length } = servers.compacted;
    expect([results.verdict, ...new Set(servers.compacted)]).toEqual(['valid', 'n2']);
    expect(results.faults.filter(({ kind }) => kind === 'own')).toHaveLength(length);
    expect(scenarioNotes({ plan }, results)[0].text).toContain(
      `compact succeeded in ${length} of ${length}`,
    );
  });

  it.each([
    ['always fails', refuse, false, 'unknown'],
    ['never returns', () => new Promise(() => undefined), false, 'unknown'],
    ['always fails in a sweep', refuse, true, 'valid'],
    ['works only on the leader', (node) => node === 'n1' || refuse(), false, 'valid'],
  ])('%s', async (_, compact, mayMiss, expected) => {
    const servers = Object.assign(new Racer(), { compact });
    const { verdict, record } = await servers.race(planOf({ operation }, RESTART, { mayMiss }));
    expect([verdict, record.outcome]).toEqual([
      expected,
      expected === 'valid' ? 'performed' : 'impossible',
    ]);
    expect(record.race.operations.succeeded).toBe(0);
  });

  it('runs a custom nemesis on its own targets, one at a time', async () => {
    const servers = new Racer();
    const draw = () => ({ targets: { select: 'follower' } });
    const nemeses = [{ name: 'transfer', draw, inject: () => sleep(servers.clock, 500) }];
    const { faults } = await servers.race(planOf({ operation: 'transfer' }, LOAD), { nemeses });
    const own = faults.filter(({ kind }) => kind === 'own');
    expect(new Set(own.flatMap(({ resolved }) => resolved.nodes))).toEqual(new Set(['n2', 'n3']));
    expect(own.filter(({ injectedAt }, index) => injectedAt < own[index - 1]?.healedAt)).toEqual(
      [],
    );
  });

  it('is a maintenance command of the workload, or a selected one-shot nemesis', () => {
    const system = {
      maintenance: [{ name: 'compact', workloads: ['set'] }],
      faults: [{ name: 'transfer' }, { name: 'promote' }, { name: 'freeze', heal: refuse }],
      usualNemeses: ['transfer', 'freeze'],
    };
    expect(raceOperations(system, 'set', undefined)).toEqual(['compact', 'transfer']);
    expect(raceOperations(system, 'watch', ['promote'])).toEqual(['promote']);
  });
});

describe('the holds of a race', () => {
  it.each([
    [100, 100],
    [5_000, 2_000],
  ])('keep one file operation waiting for a command of %d ms', async (commandMs, heldMs) => {
    const servers = new Racer();
    const waited = [];
    servers.compact = () => sleep(servers.clock, commandMs);
    servers.atRestart((node) =>
      ['new', 'other', 'new'].map(async (path, index) => {
        const [from, rename] = [servers.seconds, { node, name: 'rename', path, target: 'db' }];
        servers.gate.file(rename);
        await servers.gate.holdFile(rename);
        waited[index] = Math.round((servers.seconds - from) * 1_000);
      }),
    );
    const { verdict, record } = await servers.race(planOf({ operation, holdAt }));
    expect([verdict, waited, servers.compacted]).toEqual(['valid', [heldMs, 0, 0], ['n2']]);
    expect(record.race.files).toEqual([holdAt, 'file rename other to db']);
  });

  it.each([{ operation, holdAt }, { functions: ['load'] }])('can miss: %j', async (race) => {
    for (const mayMiss of [false, true]) {
      const { verdict, record } = await new Racer().race(planOf(race, RESTART, { mayMiss }));
      expect([verdict, record.outcome]).toEqual([mayMiss ? 'valid' : 'unknown', 'missed']);
    }
  });

  it.each([
    [20_000, 20],
    [60_000, 48],
  ])('of %d ms use up neither recoverWithin nor the scenario', async (delayMs, seconds) => {
    const servers = new Racer().atRestart((node) => {
      const end = servers.seconds + delayMs / 1_000;
      servers.enter(node, 'load');
      servers.errorOf = () => servers.rules.get(node) && servers.seconds < end && refuse();
    });
    const plan = planOf({ operation, functions: ['load', 'other'], delayMs });
    const { verdict, record, faults } = await servers.race(plan, { recoverWithin: '5s' });
    const { injectedAt, healedAt } = faults.find(({ id }) => id === 's1.delay');
    expect([verdict, record.race.delayed, servers.compacted]).toEqual(['valid', ['load'], ['n2']]);
    expect((healedAt - injectedAt) / 1e9).toBeCloseTo(seconds, -1);
  });

  it('do not excuse an outage that outlasts them', async () => {
    const servers = new Racer().atRestart((node) => {
      servers.enter(node, 'load');
      servers.errorOf = refuse;
    });
    const { doubts, record } = await servers.race(planOf({ functions: ['load'] }));
    expect(doubts.map(({ code }) => code)).toContain('no-recovery');
    expect(record.outcome).toBe('unfinished');
  });

  it('end at a crash, and are still recorded', async () => {
    let crashes = 1;
    const servers = new Racer().atRestart((node) => {
      servers.enter(node, 'load');
      if (crashes-- > 0) servers.exit(node);
    });
    const { verdict, record, faults, checkers } = await servers.race(
      planOf({ functions: ['load'], delayMs: 30_000 }),
    );
    const { injectedAt, healedAt } = faults.find(({ id }) => id === 's1.delay');
    expect([verdict, record.outcome, record.race.delayed]).toEqual([
      'invalid',
      'performed',
      ['load'],
    ]);
    expect(healedAt - injectedAt).toBeLessThan(1e9);
    expect(checkers.recovery.anomalies).toMatchObject([{ kind: 'crashed' }]);
  });

  it("reach the operation's own functions under load", async () => {
    const servers = new Racer();
    servers.compact = (node) => sleep(servers.clock, 10).then(() => servers.enter(node, 'copy'));
    const { verdict } = await servers.race(planOf({ operation, functions: ['copy'] }, LOAD));
    expect([verdict, ...servers.compacted.sort()]).toEqual(['valid', 'n1', 'n2', 'n3']);
    expect(transitions.map(({ steps }) => hasTransition(steps))).toEqual([
      false,
      true,
      true,
      true,
      true,
    ]);
  });
});

describe('a race that kills all nodes', () => {
  const plan = planOf({ functions: ['snapshot'], repeat: true }, crashUnderLoad.steps);

  it('delays until the kill, and is unknown after an exit while they start together', async () => {
    const servers = new Racer();
    let exits = 1;
    servers.errorOf = (node) => servers.enter(node, 'snapshot');
    servers.exitsAtStart = () => exits-- > 0;
    const { verdict, faults, doubts } = await servers.race(plan);
    const [delay, kill] = ['s1.delay', 's1.1'].map((id) => faults.find((each) => each.id === id));
    expect([verdict, doubts]).toMatchObject(['unknown', [{ code: 'node-exited' }]]);
    expect(delay.healedAt).toBeGreaterThanOrEqual(kill.injectedAt);
  });

  it('completes its operation on each node before the kill', async () => {
    const servers = new Racer();
    const { faults } = await servers.race(
      planOf({ operation, functions: ['compact'] }, crashUnderLoad.steps),
    );
    const kill = faults.find(({ id }) => id === 's1.1');
    const before = faults.filter(
      ({ id, healedAt }) => id.includes('.op') && healedAt <= kill.injectedAt,
    );
    expect(before.flatMap(({ resolved }) => resolved.nodes).sort()).toEqual(['n1', 'n2', 'n3']);
  });

  it('reports a crash before the kill', async () => {
    const servers = new Racer();
    let exits = 1;
    servers.errorOf = (node) => {
      servers.enter(node, 'snapshot');
      if (servers.rules.get(node) && exits-- > 0) servers.exit(node);
    };
    const { checkers } = await servers.race(plan);
    expect(checkers.recovery.anomalies).toMatchObject([{ kind: 'crashed' }]);
  });

  it('misses if its functions run only after the restart', async () => {
    const servers = new Racer().atRestart((node) => servers.enter(node, 'snapshot'));
    const { verdict, record } = await servers.race(plan);
    expect([verdict, record.outcome]).toEqual(['unknown', 'missed']);
  });
});

describe('a race that learns', () => {
  it('finds periodic functions, but not those of requests', async () => {
    const servers = new Racer();
    let writes = 0;
    servers.errorOf = (node, _, f) => {
      servers.enter(node, f);
      if (f === 'add' && ++writes % 20 === 0) servers.enter(node, 'snapshot');
    };
    const { verdict, record } = await servers.race(planOf({ learn: true }, LOAD));
    expect([verdict, record.race.rare]).toEqual(['valid', [{ name: 'snapshot', sites: 2 }]]);
    expect([...servers.rules.values()]).toEqual([null, null, null]);
  });

  it('needs no fault, for a system that must not be killed', async () => {
    const steps = LOAD.filter((step) => !('inject' in step));
    const { verdict, doubts } = await new Racer().race(planOf({ learn: true }, steps));
    expect([verdict, doubts]).toEqual(['valid', []]);
  });

  it.each([
    ['n2', 'down', undefined],
    ['n3', 'running', LIMITS.absent],
  ])('finds no server on %s, which is %s', async (absent, _, limit) => {
    const servers = new Racer();
    servers.functions.traceStatus = async (node) =>
      node === absent
        ? { functions: 0, unknown: [], limit: LIMITS.absent }
        : { functions: 1, unknown: [] };
    const steps = [RESTART[0], { race: 'leader' }, { await: 'writes' }, { await: 'recovery' }];
    const { record } = await servers.race(planOf({ learn: true }, steps));
    expect([record.race.nodes, record.race.limit]).toEqual([['n1'], limit]);
  });

  it('reports why a server cannot be traced', async () => {
    const servers = Object.assign(new Racer(), { limit: 'no symbols' });
    const { record } = await servers.race(planOf({ learn: true, operation }));
    expect(record).toMatchObject({ outcome: 'performed', race: { rare: [], limit: 'no symbols' } });
  });
});

describe('a race without a single leader', () => {
  const leaderless = { topology: 'leaderless', status: () => ({ role: 'node' }) };
  const sharded = {
    status: ({ home }) => ({
      role: home === 'n2' ? 'follower' : 'leader',
      shard: home === 'n3' ? 'b' : 'a',
    }),
  };
  const unreplicated = { status: ({ home }) => ({ role: 'leader', shard: home }) };

  it.each([
    ['all peers', leaderless, LOAD, ['n1', 'n2', 'n3']],
    ['one peer', leaderless, RESTART, ['n2']],
    ['one shard', sharded, LOAD, ['n1', 'n2']],
    ['the replica of a shard', sharded, RESTART, ['n2']],
    ['a shard without a replica', unreplicated, LOAD, ['n1']],
  ])('affects %s', async (_, fields, steps, nodes) => {
    const servers = new Racer().atRestart((node) => servers.enter(node, 'copy'));
    servers.compact = (node) => sleep(servers.clock, 10).then(() => servers.enter(node, 'copy'));
    const { verdict, doubts, record } = await servers.race(
      planOf({ operation, functions: ['copy'] }, steps),
      fields,
    );
    expect([verdict, doubts, record.outcome]).toEqual(['valid', [], 'performed']);
    expect([record.race.nodes, servers.compacted.sort()]).toEqual([nodes, nodes]);
  });

  it('needs no promotion in a shard whose replicas are unknown', async () => {
    const servers = new Racer();
    const ownerOf = (key) => (String(key).at(-1).charCodeAt(0) % 2 === 1 ? 'n1' : 'n2');
    servers.errorOf = (node, key) => node !== ownerOf(key) && fail('moved');
    const plan = planOf({}, [{ race: 'all' }, { await: 'recovery' }, { promote: 'leader' }]);
    const spec = { plan, keys: 4, rate: 40, timeLimitMs: 100_000 };
    const [record] = (await servers.test({ topology: 'sharded' }, spec)).scenarios;
    expect([record.hasLeader, record.outcome, record.unmet]).toEqual([
      true,
      'performed',
      undefined,
    ]);
  });
});

describe('the plan of a race', () => {
  it.each([
    [{ operation: 'compcat' }, RESTART, '/operation'],
    [{ holdAt }, RESTART, '/holdAt'],
    [{ delayMs: 5 }, RESTART, '/delayMs'],
    [{ functions: ['load'], learn: true }, RESTART, '/learn'],
    [{ operation }, RESTART.slice(0, 2), ''],
  ])('is refused with %j', (race, steps, field) => {
    const limits = { nodes: ['n1'], timeLimitMs: 100_000, operations: [operation] };
    expect(planProblems(planOf(race, steps), limits)).toMatchObject([
      { path: `/0/params/race${field}` },
    ]);
  });

  it('shrinks, but never loses only its step', () => {
    const variants = fewerSteps({ steps: RESTART, race: { operation, functions: ['a', 'b'] } });
    for (const { steps, race } of variants)
      expect(steps.some((step) => 'race' in step)).toBe(race !== undefined);
    expect(variants.map(({ race }) => race)).toEqual(
      expect.arrayContaining([
        undefined,
        { functions: ['a', 'b'] },
        { operation, functions: ['b'] },
      ]),
    );
  });
});
