import { expect, it } from 'vitest';
import { judgeLiveness } from '../../../checkers/liveness.ts';

it.each([
  ['only a follower refuses', 'leader', ['n2'], 'fail', 'valid'],
  ['only the leader refuses', 'leader', ['n1'], 'fail', 'invalid'],
  ['only another shard refuses', 'sharded', ['n1'], 'fail', 'valid'],
  ['every node refuses', 'sharded', ['n1', 'n2'], 'fail', 'invalid'],
  ['gets no answer', 'sharded', ['n2'], 'info', 'invalid'],
  ['one peer refuses', 'leaderless', ['n2'], 'fail', 'invalid'],
  ['a bundled system refuses', undefined, ['n2'], 'fail', 'invalid'],
])('a key that %s', (_, topology, nodes, outcome, verdict) => {
  const requests = [
    ['n1', 'k1', 'ok'],
    ['n2', 'k1', 'fail'],
    ...nodes.flatMap((node) => Array(5).fill([node, 'k2', outcome])),
  ];
  const history = requests
    .flatMap(([node, key, type]) => ['invoke', type].map((each) => ({ node, key, type: each })))
    .map((op, index) => ({ ...op, index, time: 15e9 + index, process: 0, f: 'write' }));
  const attempt = { core: ['n1', 'n2'], broken: {}, from: 0, until: 20e9 };
  expect(judgeLiveness(history, attempt, ['write'], topology).verdict).toBe(verdict);
});
