// The workloads that share the scenarios of a gate, given scripted results of its runs.

import { expect, it } from 'vitest';
import { scenarios } from '../../../nemeses/scenario/catalog.ts';
import { stepFaultRecords } from '../../../nemeses/scenario/step-faults.ts';
import { bundled } from '../../../src/registry/registry.ts';
import { usedSettings } from '../../../src/run/clients/used-settings.ts';
import { chooseParts } from '../../../src/spec/choose-parts.ts';
import { gateWorkloadsOf } from '../../../src/spec/gate-workloads.ts';
import { faultsOfScenario } from '../../../src/sweep/events/scenario-points.ts';
import { shareScenarios } from '../../../src/sweep/events/share-scenarios.ts';
import { LOST, sweepEvents } from './scripted-events.ts';

const levels = ['scenarios'];

/** `result` also gets the workload of the run. */
function gate({ result = () => null, system = {}, runtime = 'sim', ...settings } = {}) {
  let current: string;
  const workloads = ['set', 'list-append'].map((workload) => ({
    chosen: { system, request: {}, inherited: {}, workload: bundled.workloads.get(workload) },
    planned: { spec: { system: 'store', runtime, seed: 1, nodes: 3, workload } },
  }));
  return sweepEvents({
    ...{ selection: { levels }, runtime: { name: runtime }, workloads, ...workloads[0] },
    onRun: ({ workload }) => {
      current = workload;
    },
    result: (plan) => result(plan, current),
    ...settings,
  });
}

const pairsOf = ({ specs }) =>
  specs.flatMap(({ plan = [], workload }) =>
    plan.map(({ params }) => `${params.name} ${workload}`),
  );

it.each(['sim', 'docker'])(
  'divides the scenarios, and repeats the only kill (%s)',
  async (runtime) => {
    const results = await gate({ runtime });
    expect(pairsOf(results).sort()).toEqual([
      'bridge list-append',
      'leader-isolated set',
      'leader-killed list-append',
      'leader-killed set',
    ]);
    expect(results).toMatchObject({
      verdict: 'valid',
      workloads: [
        { name: 'set' },
        { name: 'list-append', guarantee: { text: 'strict-serializable' } },
      ],
    });
  },
);

it('names the workload for which it repeats a scenario', async () => {
  const { activities } = await gate();
  expect(activities.filter((each) => each.startsWith('again'))).toEqual([
    'again with the workload list-append: the leader is killed (scenario leader-killed)',
  ]);
});

it('gives each workload every nemesis of the catalog, in less than one and a half gates', () => {
  const names = scenarios.map(({ name }) => name);
  const shares = shareScenarios(names, 'leader-isolated', ['a', 'b', 'c']);
  expect(shares['leader-isolated'][0]).toBe('a');
  expect(Object.values(shares).flat().length).toBeLessThan(1.5 * names.length);
  for (const workload of ['a', 'b', 'c']) {
    const nemeses = names
      .filter((name) => shares[name].includes(workload))
      .flatMap((scenario) => faultsOfScenario({ scenario }))
      .map((fault) => stepFaultRecords[fault].nemesis.name);
    expect(nemeses).toEqual(
      expect.arrayContaining(['partition', 'kill', 'pause', 'power', 'clock']),
    );
  }
});

it('confirms a violation with the workload that showed it', async () => {
  const results = await gate({
    result: (plan, workload) =>
      workload === 'list-append' && plan.some(({ name }) => name === 'leader-killed') && LOST,
  });
  expect(results.violations).toMatchObject([
    { workload: 'list-append', isConfirmed: true, recurrence: { failed: 3, clusters: 3 } },
  ]);
  const confirmations = results.runs.filter(({ purpose }) => purpose === 'confirm');
  expect([...new Set(confirmations.map(({ workload }) => workload))]).toEqual(['list-append']);
});

it('does not blame a scenario if a later workload fails without faults', async () => {
  const results = await gate({ result: (_, workload) => workload === 'list-append' && LOST });
  expect(results.violations).toMatchObject([{ workload: 'list-append', faults: [] }]);
});

it('is unknown if no scenario has tested a workload', async () => {
  const results = await gate({
    result: (_, workload) => workload === 'list-append' && { faults: [] },
  });
  expect([results.verdict, results.reasons]).toEqual([
    'unknown',
    ['no scenario was checked with workload list-append; try --workload list-append'],
  ]);
});

it('runs a scenario that --only selects with each workload', async () => {
  const results = await gate({ selection: { levels, only: ['bridge'] } });
  expect(pairsOf(results).filter((pair) => pair.startsWith('bridge'))).toEqual([
    'bridge list-append',
    'bridge set',
  ]);
});

it('keeps the division when it is resumed', async () => {
  const abort = new AbortController();
  const stored = await gate({
    signal: abort.signal,
    during: ({ name }) => name === 'leader-killed' && abort.abort(),
  });
  const resumed = await gate({ stored });
  expect([stored.verdict, resumed.verdict]).toEqual(['unknown', 'valid']);
  expect([...pairsOf(stored), ...pairsOf(resumed)].sort()).toEqual(pairsOf(await gate()).sort());
});

it('keeps a warning of one workload that the other one lacks', async () => {
  const warning = { code: 'check-warning', text: 'few reads' };
  const results = await gate({
    result: (_, workload) => workload === 'list-append' && { warnings: [warning] },
  });
  expect(results.warnings).toEqual([{ ...warning, workload: 'list-append' }]);
});

it.each([
  ['in any run', { fencing: 'no writes' }, () => true],
  ['in one workload only', undefined, (workload) => workload === 'set'],
])('reports a checker that had nothing to check %s', async (_, idle, isIdle) => {
  const result = (_plan, workload) => ({
    checkers: {
      fencing: { verdict: 'valid', statistics: isIdle(workload) ? { idle: 'no writes' } : {} },
    },
  });
  expect((await gate({ result })).idleCheckers).toEqual(idle);
});

it('drops the limit of a guarantee that another workload has checked', async () => {
  const stated = { consistency: ['strict-serializable'] };
  const byWorkload = new Map([['list-append', stated]]);
  const system = { workloads: ['set', 'list-append'], promises: () => ({ ...stated, byWorkload }) };
  const warnings = ['strict-serializable', 'stale reads'].map((subject) => ({
    ...{ code: 'guarantee-unchecked', subject, text: subject },
  }));
  const results = await gate({
    system,
    result: (_, workload) => workload === 'set' && { warnings },
  });
  expect(results.warnings).toEqual([warnings[1]]);
});

it.each([
  ['list-append', 0],
  ['register', 1],
])(
  "drops a client's limit only if the gate used %s, which checks it",
  async (checkedBy, limits) => {
    const limit = { subject: 'stale reads', text: 'set accepts them' };
    const results = await gate({
      system: { unchecked: [{ ...limit, workload: 'set', checkedBy }] },
      result: (_, workload) =>
        workload === 'set' && { warnings: [{ ...limit, code: 'guarantee-unchecked' }] },
    });
    expect(results.warnings).toHaveLength(limits);
  },
);

it.each([
  [['list-append'], [], 'strict-serializable'],
  [['set'], [], "strict-serializable, without the client's `reads`"],
  [
    ['register'],
    ['workloads list-append and set do not use --option reads; test it with workload register'],
    "strict-serializable, without the client's `reads`",
  ],
])('reports a setting of %j only if no workload has used it', async (workloads, gaps, text) => {
  const claims = [{ kind: 'client-setting', name: 'reads', isOption: true, workloads }];
  const results = await gate({
    system: { declarations: { claims: [], settings: () => claims } },
    result: (_, workload) => ({ facts: [usedSettings(claims, workload, true)] }),
  });
  const unused = (results.warnings ?? []).filter(({ code }) => code === 'setting-unused');
  expect(unused.map((each) => each.text)).toEqual(gaps);
  expect(results.workloads[1].guarantee.text).toBe(text);
});

const listed = (request) =>
  gateWorkloadsOf(chooseParts(request, bundled)).map(({ workload, settings }) => [
    workload.name,
    settings,
  ]);

it('applies a flag to the listed workloads that support it', () => {
  expect(listed({ system: 'two-phase-commit', consistency: ['serializable'] })).toEqual([
    ['atomic-commit', undefined],
    ['list-append', { consistency: ['serializable'] }],
    ['bank', undefined],
    ['write-skew', { consistency: ['serializable'] }],
  ]);
});

it('ignores the list if the request or a planted bug selects a workload', () => {
  expect(listed({ system: 'lock-server', workload: 'lock' })).toEqual([]);
  expect(listed({ system: 'lock-server', bugs: ['no-fencing'] })).toEqual([]);
});
