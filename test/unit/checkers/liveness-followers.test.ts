import { expect, it } from 'vitest';
import { judgeLiveness } from '../../../checkers/liveness.ts';

it.each([
  ['only a follower refuses', ['n2'], 'fail', 'valid'],
  ['every node refuses', ['n1', 'n2'], 'fail', 'invalid'],
  ['gets no answer', ['n2'], 'info', 'invalid'],
])('a key that %s', (_, nodes, outcome, verdict) => {
  const requests = [
    ['n1', 'k1', 'ok'],
    ...nodes.flatMap((node) => Array(5).fill([node, 'k2', outcome])),
  ];
  const history = requests
    .flatMap(([node, key, type]) => ['invoke', type].map((each) => ({ node, key, type: each })))
    .map((op, index) => ({ ...op, index, time: 15e9 + index, process: 0, f: 'write' }));
  const attempt = { core: ['n1', 'n2'], broken: {}, from: 0, until: 20e9 };
  expect(judgeLiveness(history, attempt, ['write']).verdict).toBe(verdict);
});
