// What `ordeal validate` reports for each nemesis.

import { expect, it } from 'vitest';
import {
  clusterFindings,
  faultFinding,
  foldRefusals,
  leaderFindings,
  limitFindings,
  topologyFindings,
} from '../../../src/cli/actions/validate.ts';
import { plainText } from '../../../src/report/line.ts';
import { validationLines } from '../../../src/report/terminal/validation.ts';

const record = (kind: string, resolved: object, effective: boolean) => ({
  kind,
  resolved: { kind, ...resolved },
  evidence: { effective, summary: 'the evidence' },
});
const faults = [
  record('kill', {}, true),
  { kind: 'connection', evidence: { effective: false, missed: true, summary: 'no exchange' } },
  record('own', { name: 'compact' }, false),
  record('own', { name: 'defragment' }, true),
];

it.each([
  ['kill', 'works', 'the evidence'],
  ['defragment', 'works', 'the evidence'],
  ['connection', 'left out', 'no exchange'],
  ['compact', 'wrong', 'the evidence'],
  ['snapshot', 'wrong', 'the fault was not injected'],
])('the nemesis %s: %s', (name, state, text) => {
  expect(faultFinding({ name, obstacle: null }, faults)).toMatchObject({
    state,
    what: `fault ${name}`,
    text,
  });
});

it('does not recommend HTTP faults if no service called another over HTTP', () => {
  const missed = [{ kind: 'http', evidence: { missed: true, summary: 'on app → mongo' } }];
  const finding = (links) => faultFinding({ name: 'http', obstacle: null }, missed, links);
  expect(JSON.stringify(finding([]))).not.toMatch(/mongo|--nemesis/);
  expect(finding([{ from: 'app', to: 'api' }]).hint).toContain('--nemesis http');
});

it('prints the code of a reason, unless it is the name of the row', () => {
  const lines = validationLines([
    { state: 'left out', what: 'recovery', code: 'no-recovery', text: 'it stayed down' },
    { state: 'wrong', what: 'node-exited', code: 'node-exited', text: 'n1 exited' },
  ]);
  expect(lines.map(plainText)).toEqual([
    'left out recovery     no-recovery: it stayed down',
    'wrong    node-exited  n1 exited',
  ]);
});

it('shows that the system did not recover, or that most operations failed', () => {
  const doubts = ['no-recovery', 'interrupted', 'operations-failed'].map((code) => ({
    code,
    text: code,
  }));
  expect(limitFindings({ results: { doubts } })).toEqual([
    { state: 'left out', what: 'recovery', code: 'no-recovery', text: 'no-recovery' },
    { state: 'left out', what: 'operations', code: 'operations-failed', text: 'operations-failed' },
  ]);
});

it.each([
  [{ role: 'Leader' }, undefined],
  [{ role: 'PRIMARY' }, undefined],
  [{ role: 'active', leader: 'n1' }, undefined],
  [{ role: 'active' }, 'active'],
])('recognises the leader %j with leaderRole %s', (n1, leaderRole) => {
  const system = { roles: [n1.role], recovery: { leaderRole } };
  expect(leaderFindings(system, { results: { nodes: { n1, n2: null } } })).toEqual([]);
});

it.each([
  [['active', 'passive'], 'wrong'],
  [[], 'left out'],
])('suggests leaderRole if no reported role leads; declared: %j', (roles, state) => {
  const nodes = { n1: { role: 'active' }, n2: { role: 'passive' }, n3: { role: 'node' } };
  expect(leaderFindings({ roles }, { results: { nodes } })).toMatchObject([
    { state, hint: expect.stringContaining('(active, passive) leads, set leaderRole') },
  ]);
});

it('expects no leader of a leaderless cluster', () => {
  const system = { roles: ['synced'], recovery: { topology: 'leaderless' } };
  expect(leaderFindings(system, { results: { nodes: { n1: { role: 'synced' } } } })).toEqual([]);
});

it.each([
  [undefined, 'sharded', 'status', 'works'],
  [undefined, 'leaderless', 'writes', 'left out'],
  [undefined, 'unknown', 'writes', 'left out'],
  ['leaderless', 'leaderless', 'config', 'works'],
  ['leader', 'sharded', 'status', 'wrong'],
])('with topology: %s, a cluster that is %s by its %s: %s', (topology, kind, source, state) => {
  const results = { topology: { kind, source, leaders: ['n1', 'n2'] } };
  expect(topologyFindings({ recovery: { topology } }, { results })).toMatchObject([{ state }]);
});

it('shows the groups, which are wrong if the run contradicts them', () => {
  const groups = [{ name: 'db', nodes: ['n1', 'n2'] }];
  const cluster = { groups, gateways: [], bystanders: [], isDeclared: true };
  const findingsWith = (code: string) =>
    clusterFindings({ results: { cluster, doubts: [{ code, text: 'two leaders' }] } });
  expect(findingsWith('no-failover')).toEqual([
    { state: 'works', what: 'cluster', text: 'db: n1, n2' },
  ]);
  expect(findingsWith('topology-unconfirmed')).toMatchObject([
    { state: 'wrong' },
    { state: 'wrong', text: 'two leaders' },
  ]);
  expect(clusterFindings({ results: { doubts: [] } })).toEqual([]);
});

it('has one row for the unavailable faults that the config does not request', () => {
  const obstacle = { reason: 'the reason', remedy: 'the remedy' };
  const [hold, clock, rounds] = ['hold', 'clock', 'rounds'].map((name) =>
    faultFinding({ name, obstacle }, []),
  );
  const kill = faultFinding({ name: 'kill', obstacle: null }, faults);
  expect(foldRefusals([kill, hold, clock, rounds], ['clock'])).toEqual([
    kill,
    { state: 'left out', what: 'other faults', text: expect.stringContaining(': hold, rounds (') },
    clock,
  ]);
  expect(foldRefusals([kill], [])).toEqual([kill]);
});
