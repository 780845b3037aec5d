// The scenarios and the verdict of a sweep of several groups and gateways, given scripted results.

import { describe, expect, it } from 'vitest';
import { besideMain, scenarios } from '../../../nemeses/scenario/catalog.ts';
import { doubt, LOST, NAMES, sweepEvents } from './scripted-events.ts';

const group = (name, size, fields) => {
  const nodes = Array.from({ length: size }, (_, index) => `${name}${index + 1}`);
  return { name, nodes, leader: nodes[0], ...fields };
};
const mapOf = (groups, fields) => ({
  groups,
  gateways: [],
  bystanders: [],
  isDeclared: true,
  ...fields,
});
const MAP = mapOf([group('pg', 3), group('dcs', 3), group('monitor', 1)], {
  gateways: ['proxy'],
  bystanders: ['admin'],
});

async function gate(cluster, { names = NAMES, result, selection, ...settings } = {}) {
  const main = scenarios.filter(({ name }) => names.includes(name));
  const results = await sweepEvents({
    events: { scenarios: main, catalog: scenarios, besideMain, faults: [] },
    selection: { levels: ['scenarios'], ...selection },
    result: (plan) => ({ cluster, ...result?.(plan) }),
    ...settings,
  });
  return { ...results, names: results.performed.map(({ name }) => name) };
}

it('tests each other group and gateway before the long scenarios, and names the bystanders', async () => {
  const results = await gate(MAP, { names: ['leader-isolated', 'two-failovers'] });
  expect(results).toMatchObject({
    verdict: 'valid',
    cluster: MAP,
    warnings: [{ code: 'service-untested', subject: 'admin' }],
  });
  expect(results.performed.map(({ name, group, gateway }) => [name, group ?? gateway])).toEqual([
    ['leader-isolated', undefined],
    ['below-quorum@dcs', 'dcs'],
    ['node-restarts@monitor', 'monitor'],
    ['leader-isolated@dcs', 'dcs'],
    ['gateway-restarts@proxy', 'proxy'],
    ['leader-unreachable', undefined],
    ['two-failovers', undefined],
  ]);
});

it.each([
  [group('pg', 2), []],
  [group('pg', 3, { voters: ['pg1', 'pg2'] }), []],
  [group('pg', 2, { electedBy: 'dcs' }), ['back-to-first-leader']],
])('counts the voters of %j', async (main, further) => {
  const names = ['leader-isolated', 'bridge', 'back-to-first-leader'];
  expect((await gate(mapOf([main]), { names })).names).toEqual(['leader-isolated', ...further]);
});

it('isolates each voter of a group whose leader is unknown', async () => {
  const { performed, verdict } = await gate(
    mapOf([group('pg', 3), group('dcs', 5, { leader: undefined })]),
    {
      record: ({ group }) => ({ hasLeader: group === undefined }),
    },
  );
  const turns = performed.flatMap(({ name, turn }) => (name === 'leader-isolated@dcs' ? turn : []));
  expect([verdict, turns]).toEqual(['valid', [0, 1, 2, 3, 4]]);
});

it.each([
  ['a member', {}, ['s1-1', 's2-1', 's3-1', 's4-1']],
  ['name if they share their nodes', { nodes: ['n1', 'n2', 'n3'] }, ['s1-', 's2-', 's3-', 's4-']],
])('tests a few of many shards, and identifies them by %s', async (_, fields, expected) => {
  const shards = Array.from({ length: 30 }, (_, index) =>
    group(`s${index}-`, 3, { isShard: true, ...fields }),
  );
  const { performed, warnings } = await gate(mapOf(shards));
  expect([...new Set(performed.flatMap(({ group }) => group ?? []))]).toEqual(expected);
  expect(warnings).toMatchObject([{ subject: '25 further shards' }]);
});

it('adds scenarios for the other groups when it continues with core', async () => {
  const { names, verdict, cluster } = await gate(MAP, {
    stored: await gate(MAP),
    selection: { levels: ['core'] },
  });
  expect([verdict, cluster]).toEqual(['valid', MAP]);
  expect(names).toContain('majority-loses-power@dcs');
  expect(names).not.toContain('disk-wiped@dcs');
});

it('selects a scenario of another group, and simplifies its trigger within that group', async () => {
  const { violations, names } = await gate(MAP, {
    selection: { levels: ['core'], only: ['below-quorum@dcs'] },
    result: (plan) =>
      plan.some(({ group, steps }) => group && steps.some(({ on }) => on === 'leader')) && LOST,
  });
  expect(names.filter((name) => !name.endsWith('@dcs'))).toEqual(['leader-isolated']);
  expect(violations).toMatchObject([
    {
      text: 'Acknowledged writes are lost if the leader is isolated in the group dcs (scenario leader-isolated@dcs)',
      recurrence: { failed: 3, clusters: 3 },
    },
  ]);
});

describe('a promised failover', () => {
  it.each([
    [['leader-isolated'], 'valid'],
    [['leader-isolated@dcs'], 'valid'],
    [['leader-isolated', 'leader-isolated'], 'unknown'],
    [['leader-killed', 'leader-killed'], 'unknown'],
    [['leader-isolated', 'leader-killed'], 'unknown'],
  ])('that is missing in %j is %s', async (missing, expected) => {
    const left = [...missing];
    const { verdict, reasons, notes, names } = await gate(MAP, {
      result: (plan) =>
        plan.some(({ name }) => name === left[0]) && left.shift() && doubt('no-failover'),
    });
    expect(verdict).toBe(expected);
    expect(names.filter((name) => name === missing[0]).length).toBeGreaterThan(1);
    expect(notes.join()).toContain('a promised failover did not happen in run-');
    expect(reasons.join().includes('again on a fresh cluster')).toBe(expected === 'unknown');
  });

  it.each([
    [3, true, {}, 'unknown'],
    [3, undefined, {}, 'valid'],
    [2, true, {}, 'valid'],
    [3, true, { only: ['bridge'] }, 'valid'],
  ])(
    'that no scenario reaches, with %i voters, %s and %j, is %s',
    async (size, automaticFailover, selection, expected) => {
      const unmet = { premise: 'failover', reason: 'no new leader' };
      const { verdict } = await gate(mapOf([group('pg', size, { automaticFailover })]), {
        selection,
        record: ({ name }) => ({ failoverMs: undefined, ...(name !== 'bridge' && { unmet }) }),
      });
      expect(verdict).toBe(expected);
    },
  );
});

it.each(['leader-isolated', 'below-quorum@dcs'])(
  'is unknown if %s contradicts a group',
  async (scenario) => {
    const result = (plan) =>
      plan.some(({ name }) => name === scenario) && doubt('topology-unconfirmed');
    expect(await gate(MAP, { result })).toMatchObject({
      verdict: 'unknown',
      gaps: [{ code: 'topology-unconfirmed' }],
    });
  },
);
