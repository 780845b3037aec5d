import { expect, it } from 'vitest';
import {
  overlap,
  placeBoxes,
  routeEdges,
} from '../../../../src/report/html/drawings/service-layout.ts';
import { servicesSection } from '../../../../src/report/html/services-section.ts';

function sectionOf(names, links) {
  const services = {
    all: names.map((name) => ({ name, isNode: true, faults: [] })),
    links,
    clients: [{ to: names[0], faults: [] }],
    withoutFault: [],
    withoutRequest: [],
    faultsOnUnusedLinks: [],
  };
  const faults = [{ id: 'f1', kind: 'partition' }];
  return servicesSection({ results: { services, faults } }).markup;
}

it('draws services, clients, ports and faults, and keeps names as text', () => {
  const name = '"><img src=x>';
  const section = sectionOf(
    ['app', name],
    [{ from: 'app', to: name, ports: [25], faults: ['f1'] }],
  );
  const [drawing] = section.match(/<svg.*<\/svg>/s);
  for (const part of ['>clients<', '>app<', '>:25<', '<title>f1 partition</title>']) {
    expect(drawing).toContain(part);
  }
  expect(drawing).toContain('&#34;&#62;&#60;img src=x&#62;');
  expect(section).not.toMatch(/<img|NaN/);
});

it('only lists a system that is too large to draw', () => {
  const names = Array.from({ length: 31 }, (_, index) => `s${index}`);
  const section = sectionOf(names, []);
  expect(section).not.toContain('<svg');
  expect(section).toContain('>s30</th>');
});

it('has no section for a system that is not made of servers', () => {
  expect(servicesSection({ results: { faults: [] } }).markup).toBe('');
});

it.each([
  ['an application', 6, '01 02 13 23 14 24 43'],
  ['a full mesh', 4, '01 02 03 12 13 23'],
  ['separate groups', 6, '01 23 34'],
])('no box or label covers another in %s', (_, count, pairs) => {
  const label = { width: 60, height: 32 };
  const edges = pairs.split(' ').map(([from, to]) => ({ from: +from, to: +to, label }));
  const boxes = placeBoxes(count, edges);
  const areas = [...boxes, ...routeEdges(boxes, edges).map((curve) => curve.label)];
  for (const area of areas) expect(areas.filter((other) => overlap(area, other))).toEqual([area]);
});
