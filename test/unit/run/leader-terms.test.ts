import { expect, it } from 'vitest';
import { surveyOf } from '../../../src/run/live/monitor.ts';

it.each([
  [['4.n2'], 'n1'],
  [['9.n1', '10.n2'], 'n2'],
  [[{ round: 9 }, { round: 10 }], 'n2'],
  [[10, '9'], 'n1'],
  [[3, 3], 'n1'],
])('of leaders with the terms %j, faults target %s', (terms, leader) => {
  const statuses = terms.map((term, index) => {
    const node = `n${index + 1}`;
    return [node, { role: 'leader', leader: node, details: { term } }] as const;
  });
  expect(surveyOf(new Map(statuses), { isReady: () => true }).leader).toBe(leader);
});
