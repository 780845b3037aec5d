// Scenarios that test less than their steps say.

import { expect, test } from 'vitest';
import { scenarioNamed } from '../../nemeses/scenario/catalog.ts';
import { scenario } from '../../nemeses/scenario/scenario.ts';
import { limit } from '../../src/generator/limit.ts';
import { bundled } from '../../src/registry/registry.ts';
import { scenarioNotes } from '../../src/report/overview/scenarios.ts';
import { simulate } from '../../src/search/simulate.ts';
import { runSpec } from '../support/run-spec.ts';

const isolate = { inject: 'isolate', on: 'leader' };
const writes = { await: 'writes' };

async function run(steps, parts = {}, registry = bundled) {
  const { timeLimitMs = 60_000 } = parts;
  const plan = [{ id: 's1', kind: 'scenario', at: 0, until: timeLimitMs, params: { steps } }];
  const spec = runSpec({ nodes: 3, rate: 20, timeLimitMs, plan, ...parts });
  const history = [];
  const { results } = await simulate(spec, {
    registry,
    observer: { op: (op) => history.push(op) },
  });
  return { ...results, history, note: scenarioNotes(spec, results)[0].text };
}

test('a partition without another side makes the run unknown', async () => {
  expect(await run([isolate, { inject: 'isolate', on: 'all' }, writes])).toMatchObject({
    verdict: 'unknown',
    note: expect.stringContaining('isolate on all'),
  });
});

test('the wiped node has data, and is the `follower` of later steps', async () => {
  const steps = ['wipe', 'pause'].flatMap((inject) => [
    { inject, on: 'follower' },
    writes,
    { heal: 'all' },
  ]);
  const { verdict, faults } = await run(steps, { system: 'gossip', workload: 'g-set' });
  const [wiped, paused] = faults.map(({ evidence }) => evidence.summary.match(/n\d/)[0]);
  expect([verdict, wiped]).toEqual(['valid', paused]);
});

test('with `idle`, a fault follows a write that ran alone, and the load then resumes', async () => {
  const steps = [
    { ...writes, idle: true },
    { inject: 'power', on: 'all' },
  ];
  const { verdict, history, faults } = await run(steps, { rate: 2_000 });
  const before = history.filter(
    (op) => op.process !== 'nemesis' && op.time <= faults[0].injectedAt,
  );
  const { process, f } = before.at(-1);
  expect(f).not.toBe('read');
  expect(before.slice(-2)).toMatchObject([{ process, type: 'invoke' }, { type: 'ok' }]);
  expect(before.filter(({ type }) => type === 'invoke')).toHaveLength(before.length / 2);
  expect(verdict).toBe('valid');
});

test('`idle` does not hold a custom workload that has the name of a bundled one', async () => {
  const workloads = new Map([['register', { ...bundled.workloads.get('register') }]]);
  const historyOf = async (first) =>
    (await run([first, { inject: 'power', on: 'all' }], {}, { ...bundled, workloads })).history;
  expect(await historyOf({ ...writes, idle: true })).toEqual(await historyOf(writes));
});

test.each([1, 2, 3, 4, 5, 6])(
  'with `idle`, no write hides the last one (seed %i)',
  async (seed) => {
    const steps = [
      { ...writes, idle: true },
      { inject: 'power', on: 'all' },
    ];
    const { history, faults } = await run(steps, { seed });
    const done = history.filter(({ type, f }) => type === 'ok' && f !== undefined);
    const last = done.findLast(({ time, f }) => f !== 'read' && time <= faults[0].injectedAt);
    const next = done.find(
      ({ index, key, f }) => index > last.index && key === last.key && f !== 'cas',
    );
    expect(next.f).toBe('read');
  },
);

const pauseAll = { inject: 'pause', on: 'all' };
const behind = [{ inject: 'isolate', on: 'follower' }, { await: 'snapshot' }];
const shortLog = { options: { snapshotEntries: 10, keepEntries: 1 } };
/** The nodes take snapshots, but their log still reaches back to the follower's. */
const longLog = { options: { snapshotEntries: 10, keepEntries: 1_000 } };

test.each([
  ['no snapshot', behind, longLog],
  ['no new leader', [pauseAll, { await: 'failover' }], {}],
  ['no write in a step that waits for one', [pauseAll, writes], {}],
  ['no read', [pauseAll, { await: 'reads' }], {}],
])('a scenario is not reached, with the limit "%s"', async (text, steps, parts) => {
  expect(await run(steps, parts)).toMatchObject({
    note: '1 scenario not completed: s1 (not reached)',
    warnings: expect.arrayContaining([
      { code: 'scenario-not-reached', subject: 's1', text: expect.stringContaining(text) },
    ]),
  });
});

test('the report names the node that installed a snapshot', async () => {
  expect((await run(behind, shortLog)).note).toMatch(/performed: s1 \(n\d installed a snapshot/);
});

test.each([
  ['logs snapshot-installed', 'valid'],
  ['logs typo', 'unknown'],
])('if the install is declared as "%s", the run is %s', async (event, verdict) => {
  const moments = [{ name: 'snapshot-installed', summary: '', event }];
  const systems = new Map([['raft-kv', { ...bundled.systems.get('raft-kv'), moments }]]);
  expect((await run(behind, shortLog, { ...bundled, systems })).verdict).toBe(verdict);
});

test('another missing premise does not hide a promised install', async () => {
  const moments = [{ name: 'snapshot-installed', summary: '', event: 'logs typo' }];
  const systems = new Map([['raft-kv', { ...bundled.systems.get('raft-kv'), moments }]]);
  const steps = [pauseAll, writes, { heal: 'all' }, { await: 'recovery' }, ...behind];
  expect((await run(steps, shortLog, { ...bundled, systems })).verdict).toBe('unknown');
});

test.each([
  [{ inject: 'kill', on: 'leader', from: 'others' }, 'from'],
  [{ await: 'writes', failovers: 3 }, 'failovers'],
  [{ await: 'writes', restart: true }, 'restart'],
])('%j is refused, because %s would be ignored', (step, name) => {
  expect(scenario.problems({ params: { steps: [step] } })).toMatchObject([
    { field: `params/steps/0/${name}` },
  ]);
});

test('a scenario that outlasts the workload makes the run unknown', async () => {
  const [system, workload] = [bundled.systems.get('raft-kv'), bundled.workloads.get('register')];
  const create = (settings) => {
    const work = workload.create(settings);
    return { ...work, generator: limit(200, work.generator) };
  };
  const registry = {
    ...bundled,
    // Like a user's system, it gets the full recovery test.
    systems: new Map([['raft-kv', { ...system, recovery: {} }]]),
    workloads: new Map([['register', { ...workload, create }]]),
  };
  const idle = { await: 'time', failovers: 8 };
  const steps = [isolate, writes, { heal: 'all' }, idle, { inject: 'kill', on: 'all' }, writes];
  const { doubts } = await run(steps, {}, registry);
  expect(doubts.map(({ text }) => text)).toEqual([
    expect.stringContaining('ran out of operations'),
  ]);
});

test.each([
  [2, { failoverWithinMs: 3_000 }, 'valid', undefined],
  [3, {}, 'valid', 'writes'],
  [3, { failoverWithinMs: 3_000 }, 'unknown', 'quorum'],
])(
  'with %i copies of a write and %j, a lost node gives %s',
  async (W, promise, verdict, premise) => {
    const system = 'quorum-register';
    const recovery = { topology: 'leaderless', ...promise };
    const systems = new Map([[system, { ...bundled.systems.get(system), recovery }]]);
    const results = await run(
      [isolate, writes],
      { system, options: { W } },
      { ...bundled, systems },
    );
    expect([results.verdict, results.scenarios[0].unmet?.premise]).toEqual([verdict, premise]);
  },
);

test.each([
  [2_000, true, 1_000],
  [40_000, true, 2_000],
  [40_000, false, 20_000],
])('half a failover of %i ms with `brief: %s` lasts %i ms', async (failoverMs, brief, lengthMs) => {
  const steps = [isolate, { await: 'time', failovers: 0.5, brief }];
  const plan = [
    { id: 's1', kind: 'scenario', at: 0, until: 60_000, params: { steps, failoverMs } },
  ];
  const { faults } = await run(steps, { plan, operationTimeoutMs: 1_000 });
  expect((faults[0].healedAt - faults[0].injectedAt) / 1e6).toBeCloseTo(lengthMs, -2);
});

test.each([
  [undefined, undefined, 'snapshot'],
  ['always', undefined, undefined],
  ['fixed-primary', undefined, 'snapshot'],
  ['fixed-primary', false, undefined],
])(
  'with withoutSnapshots: %s and automaticFailover: %s, a lagging node lacks the premise %s',
  async (withoutSnapshots, automaticFailover, premise) => {
    const system = 'raft-kv';
    const declared = { withoutSnapshots, moments: [], recovery: { automaticFailover } };
    const systems = new Map([[system, { ...bundled.systems.get(system), ...declared }]]);
    const steps = [{ inject: 'isolate', on: 'follower' }, { await: 'snapshot' }];
    const { scenarios, faults } = await run(
      steps,
      { options: { snapshotEntries: 10_000 } },
      { ...bundled, systems },
    );
    const hasWaited = faults[0].healedAt - faults[0].injectedAt > 15e9;
    expect([scenarios[0].unmet?.premise, hasWaited]).toEqual([premise, premise !== undefined]);
  },
);

test.each([
  ['a node takes over', [isolate], []],
  ['no node is left', [{ inject: 'kill', on: 'all' }], []],
  ['no node takes over', [isolate, { inject: 'kill', on: 'follower' }], ['within 60 s;']],
])('says how long it checked a fixed primary if %s', async (_, faults, texts) => {
  const system = 'raft-kv';
  const recovery = { automaticFailover: false };
  const systems = new Map([[system, { ...bundled.systems.get(system), recovery }]]);
  const wait = (failovers) => ({ await: 'failover', failovers, unlessFixed: true });
  const { warnings = [] } = await run(
    [...faults, wait(1), { ...wait(5), fullLimit: true }],
    { timeLimitMs: 90_000 },
    { ...bundled, systems },
  );
  expect(warnings.flatMap(({ code, text }) => (code === 'fixed-primary' ? text : []))).toEqual(
    texts.map((text) => expect.stringContaining(text)),
  );
});

test('`inTurn` stops one node at a time, and the leader last', async () => {
  const { verdict, faults } = await run([{ inject: 'stop', on: 'all', inTurn: true }]);
  const nodes = faults.map(({ evidence }) => evidence.summary.match(/n\d/)[0]);
  const { faults: lone } = await run([{ inject: 'stop', on: 'leader' }, writes]);
  expect([verdict, nodes.toSorted()]).toEqual(['valid', ['n1', 'n2', 'n3']]);
  expect(lone[0].evidence.summary).toContain(nodes.at(-1));
  for (const [index, { injectedAt }] of faults.slice(1).entries())
    expect(injectedAt).toBeGreaterThan(faults[index].healedAt);
});

test('a crash or a stop follows a burst of load, and a pause does not', async () => {
  const rateBefore = async (inject) => {
    const { history, faults } = await run([{ inject, on: 'leader' }, writes], { rate: 100 });
    const [{ injectedAt }] = faults;
    const isRecent = ({ time }) => time <= injectedAt && time > injectedAt - 100e6;
    return history.filter((op) => op.type === 'invoke' && isRecent(op)).length;
  };
  expect(await rateBefore('kill')).toBeGreaterThan(50);
  expect(await rateBefore('stop')).toBeGreaterThan(50);
  expect(await rateBefore('pause')).toBeLessThan(25);
});

test.each([
  ['stall-disk', /[1-9]\d* of \d+ syncs slowed/],
  ['delay', /probes took 200\d (to 200\d )?ms/],
])('%s lasts for its failovers, with evidence', async (inject, summary) => {
  const steps = [
    { inject, on: 'leader', failovers: 2 },
    { await: 'time', failovers: 3 },
  ];
  const plan = [
    { id: 's1', kind: 'scenario', at: 0, until: 60_000, params: { steps, failoverMs: 1_000 } },
  ];
  const { verdict, faults } = await run(steps, { plan });
  expect([verdict, faults[0].evidence.summary]).toEqual(['valid', expect.stringMatching(summary)]);
});

test('a snapshot in place of a repair is a missing premise', async () => {
  const { steps } = scenarioNamed('tail-conflicts');
  const unmetAfter = async (...more) =>
    (await run(steps.toSpliced(2, 0, ...more), { rate: 200 })).scenarios[0].unmet?.premise;
  expect(await unmetAfter()).toBeUndefined();
  expect(await unmetAfter({ await: 'time', failovers: 20 })).toBe('repair');
});

test('with `idle`, a new leader gets few writes before the next fault', async () => {
  const written = async (idle) => {
    const steps = [
      { inject: 'kill', on: 'leader' },
      { await: 'failover', idle },
      { inject: 'kill', on: 'successor' },
    ];
    const { verdict, history, faults, scenarios } = await run(steps, { rate: 100 });
    expect([verdict, scenarios[0].unmet]).toEqual(['valid', undefined]);
    const [from, until] = faults.map(({ injectedAt }) => injectedAt).toSorted((a, b) => a - b);
    const isBetween = ({ time }) => time > from && time < until;
    return history.filter((op) => op.type === 'ok' && op.f !== 'read' && isBetween(op)).length;
  };
  expect(await written(false)).toBeGreaterThan(3 * (await written(true)));
});

test('impatient clients send more writes to a cluster that does not reply', async () => {
  const timedOut = async (impatient) => {
    const steps = [pauseAll, { await: 'time', failovers: 0.5, impatient }];
    const { verdict, history } = await run(steps, { rate: 100 });
    expect(verdict).toBe('valid');
    return history.filter(({ type, process }) => type === 'info' && process !== 'nemesis').length;
  };
  expect(await timedOut(true)).toBeGreaterThan(3 * (await timedOut(false)));
});

test('the clients of an impatient wait are replaced after it', async () => {
  const steps = [{ await: 'time', failovers: 0.5, impatient: true }, writes];
  const { history } = await run(steps, { concurrency: 3 });
  const last = history.findLast(({ type, f }) => type === 'ok' && f !== 'read');
  expect(history.filter(({ type }) => type === 'info')).toEqual([]);
  expect(last.process).toBeGreaterThanOrEqual(3);
});

test('late messages need a successor', async () => {
  const { scenarios } = await run(scenarioNamed('late-messages').steps, { nodes: 2 });
  expect(scenarios[0].unmet?.premise).toBe('failover');
});

test('a leader that outlasts a short delay breaks no promise of a failover', async () => {
  const steps = [{ inject: 'delay', on: 'leader', failovers: 0.01 }, { await: 'failover' }];
  const { verdict, scenarios } = await run(steps);
  expect([verdict, scenarios[0].unmet?.premise]).toEqual(['valid', 'failover']);
});

test('a snapshot before the wait also replaces the repair', async () => {
  const steps = [
    ...[isolate, { await: 'failover' }, writes, writes, writes],
    { heal: 'all' },
    { await: 'time', failovers: 3 },
    { await: 'repair' },
  ];
  expect((await run(steps, shortLog)).scenarios[0].unmet?.premise).toBe('repair');
});

test('the old claim of a returning leader is no election', async () => {
  const steps = [
    ...[{ inject: 'pause', on: 'leader' }, isolate, { await: 'leader' }],
    { inject: 'kill', on: 'successor' },
    { inject: 'kill', on: 'electors' },
    { heal: 'leader' },
    { await: 'leader' },
  ];
  const { scenarios } = await run(steps, { bugs: ['stale-read'], invariants: false });
  expect(scenarios[0].unmet?.premise).toBe('failover');
});

test.each([
  ['volatile-vote', 'voters-lose-power'],
  ['unsynced-log', 'follower-sync-stalls'],
  ['stale-read', 'leader-disk-stalls'],
  ['skip-log-match', 'long-tail-returns'],
])('the bug %s fails %s, which a correct cluster passes', async (bug, name) => {
  const { steps } = scenarioNamed(name);
  const verdictsWith = async (bugs) => {
    const verdicts = [];
    // Some of these bugs show on only a third of the seeds.
    for (let seed = 1; seed <= (bugs.length > 0 ? 12 : 3) && !verdicts.includes('invalid'); seed++)
      verdicts.push((await run(steps, { seed, bugs, rate: 100, invariants: false })).verdict);
    return verdicts;
  };
  expect(await verdictsWith([bug])).toContain('invalid');
  expect(await verdictsWith([])).toEqual(['valid', 'valid', 'valid']);
});
