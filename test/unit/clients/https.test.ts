// The `http` setting of a system, against local servers.

import { once } from 'node:events';
import { createServer as createPlainServer } from 'node:http';
import { createServer } from 'node:https';
import { expect, it, onTestFinished } from 'vitest';
import { DOUBTFUL_MS, PERSISTENT_MS } from '../../../src/clients/first-use.ts';
import { secretVariables } from '../../../src/system/variables.ts';
import { attachedSystem } from '../../support/attached-system.ts';
import { createAuthority } from '../../support/certificates.ts';

const { ca, issue } = createAuthority();
const other = createAuthority('Other CA');
const http = { tls: { ca, ...issue() }, headers: { Authorization: 'Bearer the-token' } };
const client = { http: { set: { add: { post: '/{key}/{value}' }, read: { get: '/{key}' } } } };

/** Without TLS if `identity` is null. */
async function serve(identity = issue(), respond = (response) => response.end('up 1')) {
  const logins = [];
  const server = identity
    ? createServer({ ...identity, ca, requestCert: true })
    : createPlainServer();
  server.on('request', ({ headers }, response) => {
    logins.push(headers.authorization);
    respond(response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return { server, logins, port: server.address().port };
}

it('applies to mappings, readiness and metrics, and hides the credentials', async () => {
  const { port, logins } = await serve();
  const fields = { http, client, ready: { http: '/up' }, metrics: { port: 9100 } };
  const { system, access, add } = await attachedSystem([port], fields);
  expect(await add()).toEqual({ type: 'ok' });
  expect(await system.status(access, 20_000)).toMatchObject({ role: 'node' });
  expect(await system.metrics(access, 20_000)).toEqual({ up: 1 });
  expect(logins).toEqual(Array(3).fill('Bearer the-token'));
  expect(secretVariables(system.variables()).map(({ value }) => value)).toEqual([
    http.tls.key,
    'the-token',
  ]);
});

it('uses the first entry that matches', async () => {
  const { port, logins } = await serve(null);
  const entries = [
    { ...http, ports: [9100] },
    { services: ['n1'], basicAuth: { user: 'a', password: 'b' } },
    http,
  ];
  await (await attachedSystem([port], { http: entries, client })).add();
  expect(logins).toEqual([`Basic ${btoa('a:b')}`]);
});

it.each([
  ['not signed by a trusted CA', other.issue()],
  ['certificate has expired', issue({ isExpired: true })],
  ['is for another host', issue({ hosts: ['other.test'] })],
  ['the client uses TLS, but the server does not', null],
])('sends nothing, and ends the run: %s', async (cause, identity) => {
  const { port, logins } = await serve(identity);
  const { add, errors } = await attachedSystem([port], { http, client });
  expect(await add()).toMatchObject({ type: 'fail', error: { code: 'unreachable' } });
  expect([logins, errors]).toEqual([[], [expect.stringContaining(cause)]]);
});

it.each([
  [/requires TLS/, undefined],
  [/client certificate|after the TLS handshake/, { tls: { ca } }],
  [/client certificate|after the TLS handshake/, { tls: { ca, ...other.issue() } }],
])('explains closed connections: %s', async (cause, http) => {
  const { add, advance, errors } = await attachedSystem([(await serve()).port], { http, client });
  await add();
  advance(DOUBTFUL_MS);
  await add();
  expect(errors[0]).toMatch(cause);
});

it('is indeterminate after sending, and fails if a later handshake breaks', async () => {
  const { server, port, logins } = await serve(issue(), (response) =>
    logins.length === 1 ? response.end() : response.destroy(),
  );
  const { add, errors } = await attachedSystem([port], { http, client });
  // The second request reuses a connection, and the third opens one.
  const results = [await add(), await add(), await add()];
  server.on('connection', (socket) => socket.destroy());
  results.push(await add());
  expect(results.map(({ type }) => type)).toEqual(['ok', 'info', 'info', 'fail']);
  expect([logins.length, errors]).toEqual([3, []]);
});

it.each([
  [[401], true],
  [[403, 403], true],
  [[403, 200, 403], false],
  [[200, 401, 401], false],
])('after the statuses %j, ends the run: %s', async (statuses, isEnded) => {
  const { port, logins } = await serve(issue(), (response) =>
    response.writeHead(statuses[logins.length - 1]).end(),
  );
  const { add, advance, errors } = await attachedSystem([port], { http, client });
  for (const _ of statuses) {
    await add();
    advance(DOUBTFUL_MS);
  }
  expect(errors).toEqual(isEnded ? [expect.stringContaining('refused the login')] : []);
});

it.each([401, 403])('without the setting, ends the run only if %i persists', async (status) => {
  const { port } = await serve(null, (response) => response.writeHead(status).end());
  const { add, advance, errors } = await attachedSystem([port], { client });
  for (const ms of [0, DOUBTFUL_MS, PERSISTENT_MS]) {
    expect(errors).toEqual([]);
    advance(ms);
    await add();
  }
  expect(errors).toEqual([expect.stringContaining('refused the login')]);
});

it('lets a setup step retry a refused login', async () => {
  const { port, logins } = await serve(issue(), (response) =>
    response.writeHead(logins.length === 1 ? 401 : 200).end('[]'),
  );
  const { setUp, errors } = await attachedSystem([port], {
    http,
    setup: [{ get: '/me', retries: 1 }],
    actions: { add: { post: '/{id}' } },
    checks: { once: { exactlyOnce: 'add', get: '/' } },
  });
  await setUp();
  expect(logins.length).toBeGreaterThan(1);
  expect(errors).toEqual([]);
});

it('reports that the etcd client needs its own tls', async () => {
  const { port } = await serve();
  const { system, access } = await attachedSystem([port], { http, client: 'etcd' });
  await expect(system.status(access, 20_000)).rejects.toThrow(
    'http.tls does not apply to this client',
  );
});

it.each([
  ['a node', 'https', true, 'Bearer the-token'],
  ['a node without TLS', 'http', true, undefined],
  ['another server', 'http', false, undefined],
])('decides on the login after a redirect to %s', async (_, scheme, isNode, login) => {
  const target = await serve(scheme === 'https' ? issue() : null);
  const location = `${scheme}://127.0.0.1:${target.port}/k/1`;
  const { port } = await serve(issue(), (response) => response.writeHead(307, { location }).end());
  await (await attachedSystem(isNode ? [port, target.port] : [port], { http, client })).add();
  expect(target.logins).toEqual([login]);
});

it('warns if it checks no certificate', async () => {
  const fields = { http: { tls: { ...http.tls, verify: false } }, client };
  const { add, warnings } = await attachedSystem([(await serve(other.issue())).port], fields);
  expect([await add(), ...warnings]).toEqual([{ type: 'ok' }, 'tls-unverified']);
});

it.each([
  [{ ports: [443] }, 'unknown port 443'],
  [{ services: ['api'] }, 'unknown service api'],
  [{ headers: { token: '{TOKEN}' } }, 'token cannot contain a placeholder'],
])('refuses %j', async (http, message) => {
  await expect(attachedSystem([8443], { http, client })).rejects.toThrow(message);
});
