// What becomes of a finding's plan when the config has other nodes or groups.

import { expect, it } from 'vitest';
import { cutBetween, cutOneWay } from '../../../nemeses/partition/grudges.ts';
import { fitPlan } from '../../../src/verify/cluster-change.ts';
import { assumedRate } from '../../../src/verify/confidence.ts';
import { runSpec } from '../../support/run-spec.ts';

const nodes = (letters) => [...letters];
const fault = (kind, fields) => ({ id: 'f1', kind, at: 0, until: 1, ...fields });
const kill = (names) => fault('kill', { targets: { select: 'nodes', nodes: nodes(names) } });
const links = (cut) => fault('partition', { params: { shape: 'links', cut } });
const cut = (left, right) => links(cutBetween(nodes(left), nodes(right)));
const mute = (left, right) => links(cutOneWay(nodes(left), nodes(right)));
const isolate = (names, serving) =>
  fault('partition', {
    params: { shape: 'isolate', nodes: nodes(names) },
    endsWhen: { condition: 'serving', nodes: nodes(serving) },
  });
const SCENARIO = fault('scenario', { params: { steps: [{ inject: 'kill', on: 'leader' }] } });
const killBy = (select) => fault('kill', { targets: { select } });
const shape = (name) => fault('partition', { params: { shape: name } });
const scenarioOn = (...roles) =>
  fault('scenario', { params: { steps: roles.map((on) => ({ inject: 'kill', on })) } });
const group = (name, names, more) => ({ name, nodes: nodes(names), ...more });

function fitted(plan, before, after, { stored, declared, recovery, unserved, ...more } = {}) {
  const spec = runSpec({ plan, nodes: before.length, names: nodes(before), ...more });
  const system = { recovery, groups: declared && (() => declared) };
  return fitPlan({ spec, groups: stored }, nodes(after), system, unserved);
}

it.each([
  ['an isolated node', 'abc', 'abcde', [cut('a', 'bc')], [cut('a', 'bcde')]],
  ['an isolated node', 'abcde', 'abc', [cut('a', 'bcde')], [cut('a', 'bc')]],
  ['an isolated node', 'abc', 'abx', [cut('a', 'bc')], [cut('a', 'bx')]],
  ['a one-way cut', 'abc', 'abcde', [mute('bc', 'a')], [mute('bcde', 'a')]],
  ['the nodes that must serve', 'abc', 'abcd', [isolate('a', 'bc')], [isolate('a', 'bcd')]],
  ['all nodes', 'abc', 'ab', [kill('abc'), killBy('all')], [kill('ab'), killBy('all')]],
  ['all nodes', 'abc', 'xyz', [kill('abc')], [kill('xyz')]],
  ['one and the others', 'abc', 'abcd', [kill('a'), kill('bc')], [kill('a'), kill('bcd')]],
  ['roles', 'abc', 'vwxyz', [SCENARIO], [SCENARIO]],
  ...[
    [killBy('leader'), killBy('minority'), shape('halves')],
    [scenarioOn('leader', 'minority')],
  ].map((plan) => ['one node and shares of the group', 'abc', 'abcde', plan, plan]),
])('adapts %s from %s to %s', (_, before, after, plan, expected) => {
  expect(fitted(plan, before, after)).toEqual({
    plan: expected,
    change: { text: expect.stringContaining('the nodes changed'), isRunnable: true },
  });
});

it.each([
  ['faults on a and c', 'abc', 'abcde', [cut('a', 'c')]],
  ['faults on a and b', 'abc', 'abcde', [cut('a', 'bc'), kill('b')]],
  ['faults on a and b', 'abcde', 'abcdefg', [kill('ab')]],
  ['faults on a and b', 'abcde', 'abc', [kill('ab')]],
  ['several single nodes', 'abc', 'abcde', [killBy('one'), killBy('one')]],
  ['several single nodes', 'abc', 'abcde', [shape('leader'), killBy('follower')]],
  ['several single nodes', 'abc', 'abcde', [cut('a', 'bc'), killBy('leader')]],
  ['several single nodes', 'abc', 'abcde', [scenarioOn('leader', 'follower')]],
  ['majority ring', 'abc', 'abcde', [shape('majority-ring')]],
  ['2 nodes would have no client', 'abc', 'abcde', [kill('a')], { unserved: 2 }],
  ['scripted operations', 'abc', 'abcde', [kill('a')], { script: [] }],
  ['has no minority', 'abc', 'ab', [cut('a', 'bc')]],
  ['has no minority', 'ab', 'abc', [kill('a')]],
  ['has no minority', 'abc', 'ab', [SCENARIO]],
  ['has no minority', 'a', 'abc', [killBy('one')]],
  ['also a fault on all members', 'a', 'abc', [kill('a')]],
  ['names d, which was not a member', 'abc', 'abcd', [kill('d')]],
  ['other shards', 'abc', 'abcd', [kill('a')], { recovery: { topology: 'sharded' } }],
  ['zones', 'abc', 'abcd', [SCENARIO], { zones: {} }],
])('runs a plan that no longer fits, and says why: %s', (text, before, after, plan, more) => {
  expect(fitted(plan, before, after, more).change).toMatchObject({
    isRunnable: true,
    misfit: expect.stringContaining(text),
  });
});

it.each([
  ['removed', 'bc', {}],
  ['renamed', 'xyz', {}],
  ['removed from an application', 'bc', { recovery: { isApplication: true } }],
])('cannot run a plan whose node was %s', (_, after, more) => {
  expect(fitted([cut('a', 'bc')], 'abc', after, more).change).toMatchObject({
    isRunnable: false,
    misfit: expect.stringContaining('the plan names a, which the config no longer has'),
  });
});

const DATA = group('data', 'abc');

it.each([
  ['the same nodes in another order', 'cba', {}],
  ['a new service of an application', 'abcd', { recovery: { isApplication: true } }],
  ['a new gateway', 'abcd', { stored: [DATA], declared: [DATA] }],
  ['a new group', 'abcde', { stored: [DATA], declared: [DATA, group('other', 'de')] }],
  ['groups that are declared for the first time', 'abc', { declared: [DATA] }],
  ['a renamed group', 'abc', { stored: [DATA], declared: [group('store', 'abc')] }],
  ['observed voters', 'abc', { stored: [{ ...DATA, voters: ['b', 'c'] }], declared: [DATA] }],
])('keeps the plan and its rate after %s', (_, after, more) => {
  const plan = [cut('a', 'b'), kill('c')];
  expect(fitted(plan, 'abc', after, more)).toEqual({ plan });
});

it('follows the numbered replicas of a service in an application', () => {
  const isolated = (...others) => [links(cutBetween(['db1'], others))];
  const before = ['app', 'db1', 'db2', 'db3'];
  const recovery = { isApplication: true };
  const { plan, change } = fitted(
    isolated('app', 'db2', 'db3'),
    before,
    [...before, 'db4', 'cache'],
    { recovery },
  );
  expect([plan, change.misfit]).toEqual([isolated('app', 'db2', 'db3', 'db4'), undefined]);
});

it('adds a new member only to the faults on its own group', () => {
  const stored = [DATA, group('other', 'de')];
  const declared = [group('data', 'abcx'), stored[1]];
  const { plan, change } = fitted([kill('abc'), kill('de')], 'abcde', 'abcdex', {
    stored,
    declared,
  });
  expect([plan, change.misfit]).toEqual([[kill('abcx'), kill('de')], undefined]);
});

it.each([
  ['the main group is now other', SCENARIO, [group('other', 'de'), DATA]],
  ['has other peers', kill('a'), [group('data', 'bc'), group('other', 'ade')]],
  ['another role', kill('a'), [{ ...DATA, voters: ['b', 'c'] }, group('other', 'de')]],
])('notices changed groups: %s', (text, planned, declared) => {
  const stored = [DATA, group('other', 'de')];
  expect(fitted([planned], 'abcde', 'abcde', { stored, declared }).change.misfit).toContain(text);
});

it('saves no trial by a rate of another cluster, but keeps a low one', () => {
  const rateAfter = (hits, change) =>
    assumedRate(
      { measurements: [{ source: 'shrink', hits, of: 20 }], spec: runSpec({}), change },
      0.95,
    );
  const change = { text: 'changed', isRunnable: true };
  expect([rateAfter(20), rateAfter(20, change), rateAfter(1, change)]).toEqual([
    { hits: 20, of: 20 },
    { hits: 0, of: 0 },
    { hits: 1, of: 20 },
  ]);
});
