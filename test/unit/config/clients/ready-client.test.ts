import { expect, it } from 'vitest';
import { withAnyPort } from '../../../../src/config/clients/ready-client.ts';
import { portName } from '../../../../src/config/compose/known-images.ts';

it.each([
  [[8008, 5432], 5432],
  [[6432, 8008], 6432],
])('with the Compose ports %j, the PostgreSQL client uses %d', (numbers, expected) => {
  const n1 = Object.fromEntries(numbers.map((port) => [portName(port), { port }]));
  const links = { home: 'n1', addresses: { n1 }, address: (name) => n1[name] };
  expect(withAnyPort(links, 'postgresql').address('sql').port).toBe(expected);
});
