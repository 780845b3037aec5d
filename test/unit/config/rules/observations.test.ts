// The rows of observations, and their pages.

import { expect, it } from 'vitest';
import { reply, rulesClient } from '../../../support/rules-client.ts';

/** The trial gets a 410, so that each test scripts only one observation. */
function open({ absent = [], ...check }) {
  const condition = check.sum ? {} : { exactlyOnce: 'act' };
  return rulesClient({
    check: { get: '/', ...condition, ...check, absent: [410, absent].flat() },
    trial: [410],
  });
}

const IDS = { value: '$.all[*].id' };
const page = (all, more) => ({ all, ...more });
const linked = (body, to) => reply(200, body, { link: `</z>; rel="last", <${to}>; rel="next"` });

it.each([
  [page([{ id: 1 }, { id: 2 }]), IDS, [1, 2]],
  [
    page([{ id: 1, paid: true }, { id: 2 }], { totalCount: 2 }),
    { value: '$.all[?@.paid].id' },
    [1],
  ],
  [[{ ids: [1, 2] }, { ids: [3] }], { value: '$[*].ids[*]' }, [1, 2, 3]],
  [['order 1', 'other'], { value: { json: '$', regex: 'order (.+)' } }, ['1']],
  ['<td>a<td> b ', { value: { css: 'td' } }, ['a', 'b']],
  [{ total: 5, n: 1 }, { value: '$.total', sum: 5 }, [5]],
  [{ revenue: 5 }, { sum: 5 }, [5]],
  [page([], { error: null, errors: [] }), IDS, []],
  [page(null), IDS, [], { wasNull: true }],
  [{}, IDS, [], { wasNull: true, otherFields: [] }],
  [{ links: [] }, { ...IDS, absent: 'missing' }, [], { otherFields: ['links'] }],
  [404, { absent: 404 }, []],
])('the reply %j with %j', async (body, check, rows, expectedNotes = undefined) => {
  const { value, notes } = await (await open(check)).observe(body);
  expect([value, notes]).toEqual([rows, expectedNotes]);
});

it.each([
  [{ rows: [] }, { value: '$.rwos' }, 'expected a list at $.rwos'],
  [page([{ id: 1 }, {}]), IDS, 'expected a list'],
  [{ count: 0 }, {}, 'expected a list at $'],
  [{}, { value: '$[*]' }, 'expected a list'],
  ['<h1>Log in', { ...IDS, absent: 'missing' }, 'expected a list'],
  [{ error: 'down' }, { ...IDS, absent: 'missing' }, 'down'],
  [page([], { error: 'down' }), IDS, 'down'],
  [{ data: [null], errors: [{ message: 'down' }] }, { value: '$.data[*].id' }, 'down'],
  [404, {}, 'status 404'],
  [{ stuck: [1] }, { value: '$.stuk[*]', absent: 'missing' }, 'expected a list'],
  ['<input name=p type=password>', { value: { css: 'td' } }, 'is a login form'],
  [{ stuck: [1] }, { value: { css: 'td' } }, 'css needs HTML'],
])('the reply %j is not taken for no rows', async (body, check, message) => {
  await expect((await open(check)).observe(body)).rejects.toThrow(message);
});

it.each([
  [{}, [linked(page([1]), 'https://shop.invalid/b?p=2'), page([2])], ['/', '/b?p=2']],
  [{ next: '$.next' }, [page([1], { next: '?p=2' }), page([2], { totalPages: 2 })], ['/', '/?p=2']],
  [
    { next: '$.next' },
    [page([], { next: 'c' }), page([1, 2], { next: null })],
    ['/', '/?cursor=c'],
  ],
  [
    { get: '/?after={cursor}', next: '$.c' },
    [page([1, 2], { c: '/=' }), page([], { c: '/=' })],
    ['/', '/?after=%2F%3D'],
  ],
  [{ get: '/{page}' }, [page([1]), page([2]), page([]), page([1])], ['/1', '/2', '/3', '/0']],
  [{ get: '/{page}', firstPage: 0 }, [page([1, 2]), page(null)], ['/0', '/1']],
  [{ get: '/{offset}' }, [page([1, 2]), page([])], ['/0', '/2']],
  [{ get: '/{offset}', absent: 404 }, [page([1, 2], { totalCount: 2 }), 404], ['/0', '/2']],
  [{ absent: 204 }, [linked(page([1, 2]), '/2'), 204], ['/', '/2']],
])('follows the pages of %j', async (check, script, urls) => {
  const { observe, received } = await open({ value: '$.all', ...check });
  expect((await observe(...script)).value).toEqual([1, 2]);
  expect(received.map(({ url }) => url)).toEqual(urls);
});

it.each([
  [{}, [linked([1], '/2')], 'page 2 repeats an earlier page'],
  [{ get: '/{page}' }, [[1]], 'page 2 repeats an earlier page'],
  [{ get: '/{page}' }, [(response) => reply(200, [response.req.url])(response)], 'more than 1,000'],
  [{}, [linked([1], '/2'), 500], 'page 2: status 500'],
  [{ absent: 404 }, [linked([1], '/2'), 404], 'page 2: status 404'],
  [{ absent: 404, next: '$.c', value: '$.all' }, [page([1], { c: 'x' }), 404], 'status 404'],
  [
    { absent: 404, get: '/{offset}', value: '$.all' },
    [page([1], { totalCount: 2 }), 404],
    'totalCount is 2',
  ],
  [{ get: '/{page}' }, [[2], [], [1]], 'add firstPage: 0'],
  [{ get: '/{offset}', value: '$.all' }, [page([1]), { message: 'busy' }], 'the field message'],
  [{ value: { css: 'td' } }, ['<td>1</td><a rel="next" href="?p=2">'], 'links to the next one'],
  [{ get: '/{page}', absent: 404 }, [404, [1]], 'add firstPage: 0'],
  [{ get: '/{page}', value: '$.all' }, [page([2]), page([], { totalCount: 2 })], 'totalCount is 2'],
  [{ value: '$[*].ref' }, [linked([{ id: 1, ref: 7 }], '/2'), [{ id: 1, ref: 7 }]], 'on two pages'],
])('returns no partial list for %j', async (check, script, message) => {
  await expect((await open(check)).observe(...script)).rejects.toThrow(message);
});

it('follows no pages with every, and keeps the rows of the first', async () => {
  expect(await (await open({ every: '1s' })).observe(linked([1], '/2'))).toMatchObject({
    type: 'fail',
    error: { text: expect.stringContaining('the list has a next page') },
    notes: { pages: [[1]] },
  });
});

it('reports pages that never end before the run, with the position', async () => {
  const opening = rulesClient({
    check: { exactlyOnce: 'act', get: '/' },
    trial: [linked([1], '/')],
  });
  await expect(opening).rejects.toThrow(/^ordeal.yaml:1:1: .*the pages do not end/);
});

it.each([
  ["printf 'a\\r\\n\\n b\\n'", { value: ['a', 'b'] }],
  ['echo cat: No such file >&2', { message: expect.stringContaining('No such file') }],
  ['echo Warning: insecure >&2', { value: [], notes: { stderr: 'Warning: insecure' } }],
  ['echo a; echo no b >&2', { value: ['a'], notes: { stderr: 'no b' } }],
])('the command %s', async (command, expected) => {
  const { observe } = await rulesClient({ check: { exactlyOnce: 'act', command } });
  expect(await observe().catch((error) => error)).toMatchObject(expected);
});

it('refuses noRows on numbered pages whose end it cannot tell from a page without matches', async () => {
  const check = { noRows: 'eventually', get: '/{page}', value: { css: 'td.stuck' } };
  const observing = rulesClient({ check, trial: ['<td>fine'] }).then(({ observe }) =>
    observe('<td>fine', '<td>fine', '<td class=stuck>7'),
  );
  await expect(observing).rejects.toThrow('would stop at the first page without a match');
});
