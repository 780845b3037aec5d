// The ways in which a run of servers can leave its network or its services untested. Simulated runs
// have theirs in test/simulation/nothing-tested.test.ts.

import { expect, it } from 'vitest';
import { unusedServiceNotes } from '../../../src/report/overview/unused-services.ts';
import { serviceResults } from '../../../src/run/summaries/service-results.ts';
import { doubtLinks } from '../../../src/verdict/untested/network.ts';

const services = ['app-1', 'app-2', 'db', 'mailer'];
const links = [
  { from: 'app-1', to: 'db', port: 5432 },
  { from: 'app-1', to: 'db', port: 6432 },
  { from: 'app-2', to: 'db', port: 5432 },
];
const whole = { services, links, nodes: services, requested: new Set(['app-1', 'app-2']) };
const replicas = { ...whole, nodes: ['app-1', 'app-2'] };

const cut = (from, to) => ({ kind: 'partition', cut: [{ from, to }] });
const loss = (from, to) => ({ kind: 'loss', links: [{ from, to }], percent: 20 });
const stall = (from, to) => ({ kind: 'packet', links: [{ from, to }], effect: { type: 'stall' } });
const swizzle = (from, to) => ({ kind: 'swizzle', cuts: [{ from, to, cutAt: 0, healAt: 9 }] });
const kill = (node) => ({ kind: 'kill', nodes: [node] });

function resultsOf(observed, faults) {
  const records = faults.map(({ effective = true, ...resolved }, index) => ({
    id: `f${index + 1}`,
    kind: resolved.kind,
    injectedAt: index,
    resolved,
    evidence: { effective },
  }));
  return serviceResults(observed, records);
}

const between = cut('app-1', 'app-2');

it.each([
  ['a partition of replicas whose database is a helper', replicas, [between], 'add db to `nodes`'],
  ['loss between them', replicas, [loss('app-1', 'app-2')], 'add db'],
  ['a packet fault between them', replicas, [stall('app-1', 'app-2')], 'add db'],
  ['a swizzle of them', replicas, [swizzle('app-1', 'app-2')], 'add db'],
  ['a fault of clients besides', replicas, [between, stall('c1', 'app-1')], 'add db'],
  ['a plan that names an unused link', whole, [between], 'name these links in the fault plan'],
  ['a kill of the database besides', whole, [between, kill('db')], 'name these links'],
  [
    'a cut of a used link without evidence',
    whole,
    [between, { ...cut('app-1', 'db'), effective: false }],
    'name these links',
  ],
])('unknown: %s', (_, observed, faults, remedy) => {
  const [doubt, ...others] = doubtLinks(resultsOf(observed, faults));
  expect(doubt.code).toBe('no-used-link-hit');
  expect(doubt.text).toContain('(app-1→db:5432,6432, app-2→db:5432)');
  expect(doubt.text).toContain(remedy);
  expect(others).toEqual([]);
});

it.each([
  ['one used link was hit', whole, [between, cut('app-2', 'db')]],
  ['its replies were hit', whole, [between, loss('db', 'app-2')]],
  ['a swizzle hit it', whole, [between, swizzle('app-2', 'db')]],
  ['there was no network fault', replicas, [kill('app-1')]],
  ['only clients had network faults', replicas, [stall('c1', 'app-1')]],
  ['no link carried traffic', { ...whole, links: [] }, [between]],
])('no such reason if %s', (_, observed, faults) => {
  expect(doubtLinks(resultsOf(observed, faults))).toEqual([]);
});

it('assigns each fault to its services and links, and names the untested services', () => {
  const observed = { ...whole, nodes: services.slice(0, 3) };
  const results = resultsOf(observed, [kill('db'), cut('db', 'app-1'), stall('app-1', 'c3')]);
  expect(results).toEqual({
    all: [
      { name: 'app-1', isNode: true, faults: [] },
      { name: 'app-2', isNode: true, faults: [] },
      { name: 'db', isNode: true, faults: ['f1'] },
      { name: 'mailer', isNode: false, faults: [] },
    ],
    links: [
      { from: 'app-1', to: 'db', ports: [5432, 6432], faults: ['f2'] },
      { from: 'app-2', to: 'db', ports: [5432], faults: [] },
    ],
    clients: [
      { to: 'app-1', faults: ['f3'] },
      { to: 'app-2', faults: [] },
    ],
    withoutFault: ['app-2', 'mailer'],
    withoutRequest: ['mailer'],
    faultsOnUnusedLinks: [],
  });
  expect(unusedServiceNotes({ services: results })).toMatchObject([
    { text: 'services that got no request: mailer' },
  ]);
});

it('names an application that got no request because the clients used its database', () => {
  const { withoutRequest } = resultsOf({ ...whole, requested: new Set(['db']) }, []);
  expect(withoutRequest).toEqual(['app-1', 'app-2', 'mailer']);
});
