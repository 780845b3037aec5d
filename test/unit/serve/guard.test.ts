// The hosts and origins that `ordeal serve` accepts.

import { expect, it } from 'vitest';
import { refusal } from '../../../src/serve/guard.ts';

it.each([
  [80, '127.0.0.1', undefined, true],
  [80, '127.0.0.1:80', undefined, true],
  [80, 'localhost', 'http://localhost', true],
  [8080, 'LOCALHOST:8080', undefined, true],
  [80, 'other.test', undefined, false],
  [80, 'localhost', 'http://localhost:8080', false],
  [8080, 'localhost', undefined, false],
  [8080, 'localhost:8080', 'http://localhost', false],
])('on port %i, host %s with origin %s is accepted: %s', (port, host, origin, isAccepted) => {
  expect(refusal({ method: 'GET', host, origin, site: undefined }, port) === null).toBe(isAccepted);
});
