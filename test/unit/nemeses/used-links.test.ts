import { describe, expect, it } from 'vitest';
import { createRandom } from '../../../src/base/random.ts';
import { resolveFault } from './support/resolve.ts';

const nodes = ['app-1', 'app-2', 'db', 'cache', 'admin'];
const unobserved = { nodes, running: nodes, leader: null };
const view = {
  ...unobserved,
  traffic: [
    { from: 'app-1', to: 'db', port: 5432 },
    { from: 'app-2', to: 'helper', port: 25 },
  ],
};
const SEEDS = Array.from({ length: 40 }, (_, seed) => seed);
const one = { select: 'one' };
const stall = (direction, more = {}) => ({ direction, effect: { type: 'stall' }, ...more });

const linksOf = (resolved) => resolved.cut ?? resolved.links ?? resolved.cuts;
const hitsUsedLink = (resolved) =>
  linksOf(resolved).some(({ from, to }) => [from, to].sort().join() === 'app-1,db');

describe.each([
  ...['halves', 'one-node', 'leader', 'majority-ring', 'bridge', 'one-way'].map((shape) => [
    shape,
    { kind: 'partition', params: { shape } },
  ]),
  ...['out', 'in', 'both'].map((direction) => [
    `packet ${direction}`,
    { kind: 'packet', targets: one, params: stall(direction) },
  ]),
  ['loss', { kind: 'loss', targets: one, params: { percent: 20 } }],
  ['swizzle', { kind: 'swizzle', targets: one }],
])('%s', (_, fault) => {
  it('always hits a used link between nodes, and moves only if it would have missed', () => {
    const moved = SEEDS.filter((seed) => {
      const planned = resolveFault(fault, unobserved, createRandom(seed));
      const aimed = resolveFault(fault, view, createRandom(seed));
      expect(hitsUsedLink(aimed)).toBe(true);
      if (hitsUsedLink(planned)) expect(aimed).toEqual(planned);
      else expect(aimed.note).toContain('the link from app-1 to db instead');
      return !hitsUsedLink(planned);
    });
    expect(moved).not.toEqual([]);
  });

  it('stays as planned if all used links lead to a helper', () => {
    const onlyHelper = { ...view, traffic: view.traffic.slice(1) };
    expect(resolveFault(fault, onlyHelper, createRandom(1))).toEqual(
      resolveFault(fault, unobserved, createRandom(1)),
    );
  });
});

const named = { select: 'nodes', nodes: ['cache'] };

it.each([
  { kind: 'partition', params: { shape: 'links', cut: [{ from: 'cache', to: 'admin' }] } },
  { kind: 'packet', targets: named, params: stall('both') },
  { kind: 'packet', targets: one, params: stall('both', { peers: named }) },
  { kind: 'loss', targets: named, params: { percent: 20 } },
  { kind: 'swizzle', targets: named },
])('a $kind fault that names its links or nodes is carried out as written', (fault) => {
  const resolved = resolveFault(fault, view, createRandom(1));
  expect(resolved).toEqual(resolveFault(fault, unobserved, createRandom(1)));
  expect(hitsUsedLink(resolved)).toBe(false);
});

it('a moved fault prefers a link whose ends are both running', () => {
  const traffic = [...view.traffic, { from: 'app-2', to: 'db', port: 5432 }];
  const now = { nodes, traffic, leader: 'admin', running: nodes.slice(1) };
  const fault = { kind: 'loss', targets: { select: 'leader' }, params: { percent: 20 } };
  for (const seed of SEEDS) {
    const { links } = resolveFault(fault, now, createRandom(seed));
    expect(links).toEqual([{ from: 'app-2', to: 'db' }]);
  }
});
