// The statuses of scenarios that lack a premise or their topology, given scripted results.

import { expect, it } from 'vitest';
import { scenarios, suits } from '../../../nemeses/scenario/catalog.ts';
import { coverageLimits } from '../../../src/sweep/coverage-limits.ts';
import { mapOf } from '../../../src/system/cluster-map.ts';
import { sweepEvents } from './scripted-events.ts';

const selection = { only: ['bridge'] };
const unmet = { premise: 'promotion', reason: 'REMEDY' };
const statusOf = ({ points }) =>
  points.find(({ point }) => point.scenario === 'bridge').trials.scenario;

it('names a scenario without its premise, until a resumed sweep reaches it', async () => {
  const selection = { only: ['bridge', 'leader-killed'] };
  const record = ({ name }) => name === 'bridge' && { unmet };
  const stored = await sweepEvents({ selection, record });
  expect([stored.verdict, statusOf(stored)]).toEqual(['valid', 'not-reached']);
  expect(coverageLimits(stored).map(({ text }) => text)).toEqual([
    'scenario bridge was not reached: REMEDY',
  ]);
  const resumed = await sweepEvents({ selection, stored });
  expect([statusOf(resumed), coverageLimits(resumed)]).toEqual(['passed', []]);
});

it('learns the events of a scenario that only a resumed sweep reaches', async () => {
  const stored = await sweepEvents({ record: () => ({ unmet, events: [] }) });
  const { triggers } = await sweepEvents({ stored });
  expect(triggers.map(({ event }) => event)).toContain('logs installing snapshot');
});

it('resumes such a scenario for each node if there is no leader', async () => {
  const stored = await sweepEvents({ selection, record: () => ({ unmet, hasLeader: false }) });
  const resumed = await sweepEvents({ selection, stored, record: () => ({ hasLeader: false }) });
  expect([statusOf(resumed), resumed.performed.map(({ turn }) => turn)]).toEqual([
    'passed',
    [0, 1, 2],
  ]);
});

it.each(['scenarios', 'core'])('passes no such scenario in the level %s', async (level) => {
  const record = () => ({ unmet, events: [] });
  const { counts } = await sweepEvents({ selection: { levels: [level] }, record });
  expect(counts).toMatchObject({ passed: 0, 'not-reached': 3 });
});

it('is unknown if it reaches nothing that --only selects', async () => {
  expect(await sweepEvents({ selection, record: () => ({ unmet }) })).toMatchObject({
    verdict: 'unknown',
    reasons: ['no scenario that --only selects was reached'],
  });
});

it('names the nodes outside the quorums, and omits the scenarios that need them', async () => {
  const topology = { kind: 'leaderless', source: 'config', leaders: [], group: ['n1', 'n2'] };
  const results = await sweepEvents({
    selection: { levels: ['scenarios'] },
    record: () => ({ hasLeader: false }),
    result: () => ({
      topology,
      cluster: mapOf([{ name: 'main', nodes: topology.group }], ['n1', 'n2', 'n3'], [], false),
    }),
  });
  expect(results.warnings).toMatchObject([
    { code: 'group-too-small' },
    { code: 'service-untested', subject: 'n3' },
  ]);
  expect(results.performed.map(({ name }) => name)).not.toContain('bridge');
});

it('uses the options of the scenarios in the run without faults', async () => {
  const options = { 'snapshot-count': 30 };
  const { specs } = await sweepEvents({ selection, events: { scenarios, faults: [], options } });
  expect(specs.find(({ plan }) => !plan)).toMatchObject({ options });
});

it('is unknown if the config promises the premise', async () => {
  const record = () => ({ unmet: { ...unmet, isPromised: true } });
  expect(await sweepEvents({ selection, record })).toMatchObject({
    verdict: 'unknown',
    reasons: [expect.stringContaining('REMEDY')],
  });
});

it.each([
  [true, 0, 'passed'],
  [true, 1, 'passed'],
  [false, 0, 'not-reached'],
  [false, 2, 'not-reached'],
])(
  'with hasLeader %s and no premise in turn %i, a scenario is %s',
  async (hasLeader, lost, status) => {
    const record = ({ turn }) => ({ hasLeader, ...(turn === lost && { unmet }) });
    expect(statusOf(await sweepEvents({ selection, record }))).toBe(status);
  },
);

it.each([
  ['status', 2, 'valid', 'passed'],
  ['status', 9, 'unknown', 'inconclusive'],
  ['writes', 9, 'valid', 'skipped'],
])(
  'with shards from %s that %i clusters lack, a sweep is %s',
  async (source, times, verdict, status) => {
    let left = times;
    const result = (plan) => {
      const differs = plan.some(({ name }) => name === 'bridge') && left-- > 0;
      return { topology: { kind: differs ? 'leader' : 'sharded', source, leaders: ['n1', 'n2'] } };
    };
    const results = await sweepEvents({ result, selection: { levels: ['scenarios'] } });
    expect([results.verdict, statusOf(results)]).toEqual([verdict, status]);
  },
);

it.each([
  ['leader', undefined, 'bridge', 'exact-quorum'],
  ['sharded', ['n1', 'n2'], 'back-to-first-leader', 'bridge'],
  ['sharded', ['n1'], 'full-restart', 'follower-behind'],
])(
  'the topology %s with the group %j gets %s, but not %s',
  async (kind, group, included, omitted) => {
    const { performed, notes } = await sweepEvents({
      selection: { only: [included, omitted] },
      events: {
        scenarios: scenarios.filter((each) => suits(each, 'hidden')),
        besideMain: [],
        faults: [],
      },
      result: () => ({
        topology: { kind, source: 'status', leaders: ['n1'], group },
        cluster:
          group && mapOf([{ name: 'main', nodes: group, isShard: true }], group, group, false),
      }),
    });
    expect(new Set(performed.map(({ name }) => name))).toEqual(
      new Set(['leader-isolated', included]),
    );
    expect(notes[0]).toMatch(/^topology: .*from status/);
  },
);

it.each([
  ['config', 1],
  ['writes', 3],
])('without a leader by %s, the level scenarios has %i turns of bridge', async (source, turns) => {
  const { performed } = await sweepEvents({
    selection: { levels: ['scenarios'], only: ['bridge', 'below-quorum'] },
    events: { scenarios, faults: [] },
    record: () => ({ hasLeader: false }),
    result: () => ({ topology: { kind: 'leaderless', source, leaders: [] } }),
  });
  const names = performed.flatMap(({ name, ignoreRoles }) => (ignoreRoles ? name : []));
  expect(names.sort()).toEqual(['below-quorum', ...Array(turns).fill('bridge')]);
});
