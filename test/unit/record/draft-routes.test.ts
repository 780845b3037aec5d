// Recorded sessions become actions that the config reader accepts.
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: steps write variables this way

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { fillRequest } from '../../../src/clients/http/request.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { obstacleOf } from '../../../src/record/actions/draft.ts';
import { draftRoutes } from '../../../src/record/actions/index.ts';
import { withReads } from '../../../src/record/actions/own-test.ts';
import { withRecordedValues } from '../../../src/record/actions/variations.ts';
import { writeAction } from '../../../src/record/actions/write-action.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const TOKEN = 'k3J9x0Qm7Zp2Lw8Rt5Vb';
const UUID = '3f2b8c1e-7a4d-4e9b-9c55-0d1e2f3a4b5c';
const FORM = { 'content-type': 'application/x-www-form-urlencoded' };
const basic = (pair) => ({ headers: { authorization: `Basic ${btoa(pair)}` } });
const ADMIN = basic('admin:hunter22');
const textOf = (value) => (typeof value === 'string' ? value : JSON.stringify(value));
const lines = (steps) => steps.map((step) => Object.entries(step)[0].join(' '));

function sent(line, body = '', response = '', more = {}) {
  const [method, target] = line.split(' ');
  const bodies = { body: Buffer.from(textOf(body)), responseBody: textOf(response) };
  return { method, target, headers: {}, status: 200, responseHeaders: {}, ...bodies, ...more };
}

const draftOf = (target, kept = []) => ({ target, kept, needs: new Map(), choices: {} });

/** Each route keeps all earlier writes that succeeded. `steps` and `reads` belong to the last one. */
async function draft(...exchanges) {
  const { calls, secrets, ...recording } = draftRoutes(exchanges);
  const routes = recording.routes.map(({ name, writes, calls: [target] }) => {
    const kept = calls.slice(0, target.index).filter((call) => call.isWrite && call.succeeded);
    const first = withReads(draftOf(target, kept), calls, ({ isWrite }) => !isWrite);
    const candidates = [first, ...withRecordedValues(first, calls[0])].map((each) =>
      writeAction(each, secrets),
    );
    return { name, writes, candidates, succeeded: target.succeeded };
  });
  const all = routes.flatMap(({ name, candidates }) =>
    candidates.map((action, index) => [name + index, action]),
  );
  const path = join(temporaryFolder('draft'), 'ordeal.yaml');
  const shop = {
    compose: { services: { app: { image: 'shop', expose: [80] } } },
    actions: Object.fromEntries(all),
    checks: { none: { noRows: 'always', get: '/errors' } },
  };
  writeFileSync(path, JSON.stringify({ systems: { shop } }));
  expect((await loadConfig(path)).systems.get('shop').workloads).toContain('shop-rules');
  expect(JSON.stringify(routes)).not.toMatch(new RegExp(`hunter22|${TOKEN}`));
  return { routes, secrets: secrets.values, ...routes.at(-1), ...routes.at(-1).candidates[0] };
}

it('gives a name that two routes share the same fresh value', async () => {
  const { steps } = await draft(
    sent('POST /models/create', { name: 'ranker' }),
    sent('POST /versions/create', { name: 'ranker' }),
  );
  expect(steps.map(({ body }) => body.name)).toEqual(['oa{id}', 'oa{id}']);
});

it('creates a fresh user, and traces equal ids by their nouns', async () => {
  const ann = basic('ann:hunter22');
  const { steps, reads, secrets } = await draft(
    sent('POST /users', { username: 'ann', password: 'hunter22' }, { id: 2 }, ADMIN),
    sent('POST /categories', { title: 'News' }, { id: 2 }, ann),
    sent('POST /feeds', { category_id: 2, limit: 2 }, { feed_id: 2 }, ann),
    sent('PUT /categories/2/mark-read', '', '', { ...ann, status: 204 }),
    sent('GET /categories/2', '', { id: 2 }, ann),
  );
  expect(steps).toMatchObject([
    { basicAuth: { user: 'admin', password: '${ORDEAL_PASSWORD}' }, body: { username: 'oa{id}' } },
    {
      basicAuth: { user: 'oa{id}', password: steps[0].body.password },
      capture: { 'id-1': '$.id' },
    },
    { body: { category_id: '{id-1}', limit: 2 } },
    { put: '/categories/{id-1}/mark-read', ok: 204 },
  ]);
  expect(lines(reads)).toEqual(['get /categories/{id-1}']);
  expect(secrets).toEqual({ ORDEAL_PASSWORD: 'hunter22' });
});

it('captures tokens and slugs', async () => {
  const auth = { headers: { authorization: `Token ${TOKEN}` } };
  const { steps, name } = await draft(
    sent('POST /login', { email: 'a@b.test', password: 'hunter22' }, { token: TOKEN }),
    sent('POST /posts', { title: 'My post' }, { post: { slug: 'my-post' } }, auth),
    sent('POST /posts/my-post/star', '', '', auth),
    sent('DELETE /posts/my-post/star', '', '', auth),
  );
  expect(name).toBe('delete-posts-id-star');
  expect(steps).toMatchObject([
    { body: { email: 'a@b.test' }, capture: { 'token-1': '$.token' } },
    { headers: { authorization: 'Token {token-1}' } },
    { post: '/posts/{slug-2}/star' },
    { delete: '/posts/{slug-2}/star' },
  ]);
});

const CREATED = { ...ADMIN, status: 201 };

it.each(['ann', 'ann1798677869294'])('renews the name %s that a path chooses', async (name) => {
  const create = sent(`POST /users/${name}`, { admin: true }, { name }, CREATED);
  const remove = sent(`DELETE /users/${name}`, '', '', ADMIN);
  const other = sent('POST /users/bob', '', { data: { name: 'bob' } }, CREATED);
  const { routes } = await draft(create, remove, create, other);
  expect(routes.map(({ candidates }) => lines(candidates[0].steps))).toEqual([
    ['post /users/oa{id}'],
    ['post /users/oa{id}', 'delete /users/oa{id}'],
  ]);
});

it('creates an account with PUT', async () => {
  const { steps } = await draft(sent('PUT /accounts/ann', { password: 'hunter22' }, '', CREATED));
  expect(lines(steps)).toEqual(['put /accounts/ob{id}']);
});

it('keeps handlers apart although their responses repeat their names', () => {
  const jobs = ['backup', 'restore'].map((name) =>
    sent(`POST /jobs/${name}`, '', { name }, CREATED),
  );
  expect(draftRoutes(jobs).routes).toHaveLength(2);
});

it('does not let one recorded word stand for several that may be handlers', async () => {
  const jobs = ['backup', 'restore'].map((name) =>
    sent(`POST /jobs/${name}`, '', { name }, CREATED),
  );
  const { candidates } = await draft(...jobs, sent('GET /jobs/backup'));
  for (const { steps } of candidates) expect(lines(steps)).toEqual(['post /jobs/oa{id}']);
});

it('renews the names in a list, and removes a member from an existing group', async () => {
  const { steps, candidates } = await draft(
    sent('POST /users', { usernames: ['ann', 'bob'], roleNames: ['guest'] }, '', CREATED),
    sent('POST /groups/1/users', { users: ['bob'] }, '', ADMIN),
    sent('DELETE /groups/1/users', { users: ['bob'] }, '', ADMIN),
  );
  const usernames = ['oa{id}', 'ob{id}'];
  const members = { users: ['ob{id}'] };
  expect(steps.map(({ body }) => body)).toMatchObject([{ usernames }, members, members]);
  expect(candidates[1].steps[0].body).toEqual({ usernames, roleNames: ['guest'] });
});

it.each(['shop.test', 'shop.de.'])('keeps names inside the fresh domain for %s', async (name) => {
  const { steps } = await draft(
    sent('POST /zones', { name }),
    sent('POST /hosts', { name: `www.${name}`, email: `ann@${name}` }),
  );
  expect(steps.map(({ body }) => body)).toEqual([
    { name: `oa{id}.${name}` },
    { name: `www.oa{id}.${name}`, email: `ann@oa{id}.${name}` },
  ]);
});

it('follows forms, renewed cookies and redirects', async () => {
  const site = { host: '127.0.0.1:4000', origin: 'http://127.0.0.1:4000', connection: 'close' };
  const browser = (turn, location) => ({
    status: location ? 302 : 200,
    headers: { ...FORM, ...site, ...(turn > 0 && { cookie: `sid=${TOKEN}${turn}` }) },
    responseHeaders: { location, 'set-cookie': [`sid=${TOKEN}${turn + 1}; Path=/`] },
  });
  const { steps } = await draft(
    sent('GET /login', '', `<input value="${TOKEN}" name="csrf">`, browser(0)),
    sent('POST /login', `user=ann&password=hunter22&csrf=${TOKEN}`, '', browser(1, '/')),
    sent('GET /help', '', '', browser(2)),
    sent('POST /orders', 'order[title]=Book', '', browser(3, '/orders/7')),
    sent('POST /orders/7/pay', '', '', browser(4, '/orders/7')),
  );
  expect(steps).toMatchObject([
    { capture: { 'token-1': { css: 'input[name="csrf"]' } } },
    { form: { user: 'ann', csrf: '{token-1}' } },
    { form: { 'order[title]': 'oa{id}' }, ok: { status: 302, location: '/orders/' } },
    { post: '/orders/{id-2}/pay' },
  ]);
  expect(steps[3].headers).toEqual({ host: 'localhost', origin: 'http://localhost' });
  expect('http://a:1/orders/81?x'.match(steps[2].capture['id-2'].regex)[1]).toBe('81');
});

it('finds tokens in cookies and scripts', async () => {
  const { steps } = await draft(
    sent('GET /', '', `<script>nonce = "${TOKEN}"</script>`, {
      responseHeaders: { 'set-cookie': ['XSRF=abc%3D'] },
    }),
    sent('POST /a', '', '', { headers: { 'x-xsrf-token': 'abc=', 'x-nonce': TOKEN } }),
  );
  expect(Object.values(steps[0].capture)).toEqual([
    { cookie: 'XSRF' },
    { regex: expect.stringContaining('nonce') },
  ]);
});

it('names GraphQL and JSON-RPC routes by operation', async () => {
  const { routes, steps } = await draft(
    sent('POST /rpc', { jsonrpc: '2.0', id: 1, method: 'pay' }, { error: { code: 1 } }),
    sent('POST /gql', { query: '{ tags {id} }' }),
    sent(
      'POST /gql',
      { query: 'mutation { addTag(name: "a") {id} }' },
      { data: { addTag: { id: 3 } } },
    ),
    sent('POST /gql', { query: 'mutation M { x: deleteTag(id: 3) }' }),
  );
  expect(routes.map(({ name }) => name)).toEqual([
    'post-rpc-pay',
    'post-gql-add-tag',
    'post-gql-delete-tag',
  ]);
  expect(routes[0].succeeded).toBe(false);
  expect(fillRequest(steps[1], { 'id-1': 9 }, '.').body).toContain('deleteTag(id: 9)');
});

it('distinguishes equal ids in GraphQL by their fields', async () => {
  const call = (query, data) => sent('POST /gql', { query, variables: { id: '1' } }, { data });
  const { steps } = await draft(
    sent(
      'POST /gql',
      { query: 'mutation { addPaymentToOrder { id } }' },
      { data: { addPaymentToOrder: { id: '1' } } },
    ),
    call('query { order(id: $id) { payments { id } } }', { order: { payments: [{ id: '1' }] } }),
    call('mutation { settle(paymentId: $id) }', { settle: true }),
  );
  expect(steps[1].capture).toEqual({ 'id-2': '$.data.order.payments[0].id' });
});

it('sends literal braces unchanged, and keeps the format of a UUID', async () => {
  const body = { '{field}': '{id} ${HOME} $${X:-y} {a[0]} $5' };
  const { steps } = await draft(
    sent('POST /a', body, '', { headers: { 'idempotency-key': UUID } }),
  );
  const request = fillRequest(steps[0], { id: 1000000001, brace: '{' }, '.');
  expect(JSON.parse(request.body)).toEqual(body);
  expect(request.headers['idempotency-key']).toBe('0000000a-0000-4000-8000-001000000001');
});

it('hides credentials in headers, paths and uploads', async () => {
  const body =
    '--b\r\nContent-Disposition: form-data; name="f"; filename="a.xml"\r\n\r\n<password>hunter22</password>\r\n--b--';
  const headers = {
    'content-type': 'multipart/form-data; boundary=b',
    authorization: `Bearer ${TOKEN}`,
  };
  const { steps } = await draft(sent(`POST /hooks/${TOKEN}`, body, '', { headers }));
  expect(steps).toMatchObject([
    { post: '/hooks/${ORDEAL_AUTHORIZATION}', multipart: { f: { filename: 'oa{id}.xml' } } },
  ]);
});

it.each([
  ['POST /files', '\0', {}, 'binary'],
  ['POST /files', '', { body: null }, 'too large'],
  ['MKCOL /files', '', {}, 'method MKCOL'],
])('reports an obstacle for %s %j', (line, body, more, reason) => {
  const { routes } = draftRoutes([
    sent('GET /me', '', { id: 1 }, ADMIN),
    sent('POST /tags', { name: 'a' }, { id: 1 }, ADMIN),
    sent(line, body, '', { ...ADMIN, ...more }),
  ]);
  expect(obstacleOf(draftOf(routes[1].calls[0]))).toContain(reason);
});

it.each([
  ['/password/forgot', '/password/reset'],
  ['/token/refresh', '/token/revoke'],
  ['/trpc/post.create', '/trpc/post.delete'],
  ['/save.aspx', '/send.aspx'],
  ['/rpc/createAPIKey', '/rpc/importCSV'],
  ['/orders/7:pay', '/orders/7:cancel'],
  ['/api.php?action=pay', '/api.php?action=cancel'],
])('keeps the routes %s and %s apart', (...targets) => {
  const { routes } = draftRoutes(targets.map((target) => sent(`POST ${target}`)));
  expect(new Set(routes.map(({ name }) => name)).size).toBe(2);
});

it('separates routes by the field or header that selects the handler', () => {
  const { routes } = draftRoutes([
    sent('POST /cart', 'intent=add', '', { headers: FORM }),
    sent('POST /cart', { intent: 'pay' }),
    sent('POST /cart', { intent: 'invented' }, '', { status: 400 }),
    sent('POST /cart', { intent: 'refund' }, '', { status: 403 }),
    sent('POST /cart', { _method: 'PUT' }),
    sent('POST /cart', '', '', { headers: { 'x-http-method-override': 'DELETE' } }),
    sent('POST /tokens/swordfish', { action: TOKEN }),
  ]);
  expect(routes.map(({ request }) => request)).toEqual([
    'POST /cart add',
    'POST /cart pay',
    'POST /cart invented',
    'POST /cart refund',
    'PUT /cart',
    'DELETE /cart',
    'POST /tokens/{id}',
  ]);
});

it.each([
  ['POST /alerts', { name: 'a', query: '{app="shop"}' }, { data: { id: 1 } }],
  ['POST /searches', { query: '{ tags }' }, { id: 1 }],
  ['PUT /searches/1', { query: '{ tags }' }, ''],
])('does not take %s, which stores a query, for a GraphQL read', (line, body, response) => {
  expect(draftRoutes([sent(line, body, response)]).routes).toHaveLength(1);
});

it.each([
  ['/rpc', { jsonrpc: '2.0', id: 1, method: 'pay', params: {}, auth: TOKEN }, {}],
  ['/users', { credentials: [{ type: 'password', value: 'hunter22' }] }, {}],
  ['/users', { password: { first: 'hunter22', second: 'hunter22' } }, {}],
  ['/a', '', { authentication: 'hunter22' }],
  ['/a', '', { 'subscription-key': 'hunter22' }],
  [`/a?${TOKEN}`, '', {}],
])('hides the credential in %s %j %j', async (target, body, headers) => {
  const { secrets } = await draft(sent(`POST ${target}`, body, '', { headers }));
  expect(Object.keys(secrets)).toHaveLength(1);
});

it.each([400, 401, 403, 404])('lists a route that resembles another and only got %i', (status) => {
  const { routes } = draftRoutes([
    sent('POST /orders/7'),
    sent('POST /orders/bulk', '', '', { status }),
  ]);
  expect(routes[1]).toMatchObject({
    request: 'POST /orders/bulk',
    calls: [{ succeeded: false }],
  });
});

const writing = (...names) => ({
  writes: new Map(names.map((name) => [name, { key: name, to: 'db', name, isSole: true }])),
});

it('drafts the reads that write, apart from bookkeeping', async () => {
  const common = ['POST /a', 'POST /b', 'POST /c', 'GET /d'];
  const { routes, steps, writes } = await draft(
    ...common.map((line) => sent(line, '', '', writing('UPDATE users'))),
    sent('GET /e', '', '', writing('INSERT INTO django_session')),
    sent('GET /book'),
    sent('GET /book?now=1', '', '', writing('UPDATE users', 'INSERT INTO training_sessions')),
  );
  expect(routes.map(({ name }) => name)).toEqual(['post-a', 'post-b', 'post-c', 'get-book']);
  expect(lines(steps).at(-1)).toBe('get /book?now=1');
  expect(writes).toMatchObject([{ name: 'INSERT INTO training_sessions' }]);
});
