// Database writes are attributed to requests, and decide which actions a sweep gets.

import { expect, it } from 'vitest';
import { draftRoutes } from '../../../src/record/actions/index.ts';
import { proveRoutes } from '../../../src/record/prove-routes.ts';
import { WriteWatch } from '../../../src/record/write-watch.ts';

const call = (name, more = {}) => ({
  ...{ from: 'app', to: 'db', protocol: 'postgresql', role: 'write', name, shape: 'x' },
  send: (_, onReply) => onReply(null),
  ...more,
});
const write = (name, isSole = true) => ({ key: name, to: 'db', name, isSole });

it('attributes database writes to the requests in progress', () => {
  const wire = new WriteWatch();
  wire.take(call('INSERT INTO seeds'));
  const endFirst = wire.begin();
  wire.take(call('UPDATE a'));
  wire.take(call('SELECT FROM a', { role: 'read' }));
  wire.take(call('SELECT pg_advisory_lock()'));
  wire.take(call('INCR hits', { protocol: 'redis' }));
  const endSecond = wire.begin();
  wire.take(call('UPDATE b'));
  expect([...endFirst().values()]).toMatchObject([
    { name: 'UPDATE a', isSole: true },
    { name: 'INCR hits', isOutside: true },
    { name: 'UPDATE b', isSole: false },
  ]);
  expect([...endSecond().values()]).toMatchObject([{ name: 'UPDATE b', isSole: false }]);
  wire.take(call('UPDATE jobs'));
  expect([...wire.detached]).toEqual(['db UPDATE jobs x']);
});

it('detects a write that the response does not await', async () => {
  const wire = new WriteWatch();
  await wire.writesOf(async () => wire.take(call('UPDATE late')));
  expect([...wire.detached]).toEqual(['db UPDATE late x']);
});

/** `recorded` has the writes of each request, and `replays` the result of each path. */
function prove(recorded, replays) {
  const exchanges = Object.entries(recorded).map(([method, writes]) => ({
    ...{ method, target: `/${method.toLowerCase()}`, headers: {}, body: Buffer.alloc(0) },
    ...{ status: 200, responseHeaders: {}, responseBody: '' },
    writes: new Map(writes.map((each) => [each.key, each])),
  }));
  const stack = {
    detached: new Set(['job']),
    attempt: async (action) => ({
      action,
      failure: null,
      ...(action.steps.at(-1).get ? {} : { change: 'rows' }),
      ...replays[Object.values(action.steps.at(-1))[0]],
    }),
    discard: async () => undefined,
  };
  return proveRoutes(draftRoutes(exchanges), stack, {
    progress: () => undefined,
    remainingMs: () => 1,
  });
}

it.each([
  ['changes rows', write('a'), { change: 'rows', writes: [write('a')] }, 'swept'],
  [
    'shares a statement with a job',
    write('job'),
    { change: 'rows', writes: [write('job')] },
    'swept',
  ],
  [
    'advances a timestamp',
    write('a'),
    { change: 'timestamps', touched: ['a'], writes: [write('a')] },
    'ignored',
  ],
  [
    'finds no row beside bookkeeping',
    write('a'),
    { change: 'timestamps', touched: ['b'], writes: [write('a'), write('b')] },
    'untested',
  ],
  ['overlapped a job', write('job'), { change: 'none' }, 'ignored'],
  ['overlapped a write', write('other', false), { change: 'none' }, 'ignored'],
  ['overlapped an unknown writer', write('a', false), { change: 'none' }, 'untested'],
  ['wrote only in the recording', write('other'), { change: 'none' }, 'untested'],
  ['cannot be replayed', write('a'), { failure: { text: 'status 404' } }, 'untested'],
])('assesses a GET that %s', async (_, suspected, replay, expected) => {
  const { actions, untested } = await prove(
    { POST: [write('other')], GET: [suspected] },
    { '/get': replay },
  );
  expect('get-get' in actions).toBe(expected === 'swept');
  expect(untested.map(({ signature }) => signature)).toEqual(
    expected === 'untested' ? ['footprints/untested:get-get'] : [],
  );
});

it.each([
  ['overlapped a write', [write('other', false)], [], 'read'],
  ['overlapped an unknown writer', [write('a', false)], [], 'untested'],
  ['wrote only in the recording', [write('a')], [], 'untested'],
  ['writes after each response', [], [write('job', false)], 'swept'],
])('decides whether to sweep a POST that %s', async (_, POST, writes, role) => {
  const { actions, untested } = await prove(
    { PUT: [write('other')], POST },
    { '/post': { writes, change: 'none' } },
  );
  expect('post-post' in actions).toBe(role === 'swept');
  expect(untested).toHaveLength(role === 'untested' ? 1 : 0);
});

it.each([
  [true, 'known', 0],
  [true, 'new', 1],
  [false, 'known', 1],
])(
  'after a write (continues: %s), a GET with a %s statement leaves %i untested',
  async (continues, name, count) => {
    const { untested } = await prove(
      { PUT: [write('known')], POST: [write(name, false)], GET: [write(name)] },
      { '/post': { writes: [write('own', !continues)] } },
    );
    expect(untested).toHaveLength(count);
  },
);
