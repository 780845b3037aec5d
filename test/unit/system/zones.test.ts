// Zones are refused where they do not fit the nodes, and hold up messages as long as they say.

import { expect, it } from 'vitest';
import { linksBetween, problemOfZones, type Zones } from '../../../src/system/zones.ts';

const nodes = ['n1', 'n2', 'n3'];
const good: Zones = { nodes: { eu: ['n1', 'n2'], us: ['n3'] }, latencyMs: { eu: { us: 40 } } };

it.each<readonly [string | null, Partial<Zones>]>([
  [null, {}],
  ['n3 is in no zone', { nodes: { eu: ['n1', 'n2'] }, latencyMs: {} }],
  ['there is no node n4; there are n1, n2, n3', { nodes: { eu: ['n1', 'n2', 'n3', 'n4'] } }],
  ['n1 is in two zones', { nodes: { eu: ['n1', 'n2'], us: ['n3', 'n1'] } }],
  ['there is no zone ap', { latencyMs: { eu: { us: 40, ap: 9 } } }],
  ['nothing says how far eu is from us', { latencyMs: {} }],
])('%s', (problem, changed) => {
  expect(problemOfZones({ ...good, ...changed }, nodes)).toBe(problem);
});

it('messages take as long back unless told otherwise', () => {
  const delays = (zones: Zones) =>
    linksBetween(zones).map(({ from, to, delayMs }) => `${from}>${to} ${delayMs}`);
  expect(delays(good)).toEqual(['n1>n3 40', 'n2>n3 40', 'n3>n1 40', 'n3>n2 40']);
  const other = { ...good, latencyMs: { eu: { us: 40 }, us: { eu: 70 } } };
  expect(delays(other)).toEqual(['n1>n3 40', 'n2>n3 40', 'n3>n1 70', 'n3>n2 70']);
});
