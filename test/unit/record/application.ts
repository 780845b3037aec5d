// A small application with tables in memory, whose test is recorded and proved as in a sweep.

import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { isDeepStrictEqual } from 'node:util';
import { onTestFinished } from 'vitest';
import { programTargets } from '../../../src/config/rules/targets.ts';
import { draftRoutes } from '../../../src/record/actions/index.ts';
import { proveRoutes } from '../../../src/record/prove-routes.ts';
import { tryAction } from '../../../src/record/try-action.ts';

export const lines = (steps) => steps.map((step) => Object.entries(step)[0].join(' '));

/** A handler returns a status or a body. Its `id` is the number in the path. */
export async function prove(
  handlers,
  test,
  { seed = {}, isSole = true, remainingMs = () => 1 } = {},
) {
  let tables = structuredClone(seed);
  let [writes, rows, serial, starts] = [[], [], 0, 0];
  const note = (name, more) =>
    void writes.push({ key: name, to: 'db', name, isSole: true, ...more });
  const db = {
    all: (table) => tables[table] ?? [],
    get: (table, id) => tables[table]?.[id - 1],
    cache: (name) => note(name, { to: 'cache', isOutside: true }),
    insert(table, fields) {
      const after = { id: db.all(table).length + 1, ...fields };
      tables[table] = [...db.all(table), after];
      note(`INSERT INTO ${table}`);
      rows.push({ table, before: null, after });
      return after;
    },
    update(table, id, fields) {
      const before = db.get(table, id);
      if (!before) return 404;
      const after = fields && { ...before, ...fields };
      tables[table][id - 1] = after;
      note(`${fields ? 'UPDATE' : 'DELETE FROM'} ${table}`);
      if (!isDeepStrictEqual(before, after)) rows.push({ table, before, after });
      return {};
    },
  };
  const handle = (method, target, body, headers) => {
    [writes, rows] = [[], []];
    const responseHeaders = {};
    const request = { db, body, headers, responseHeaders, id: /\d+/.exec(target)?.[0] };
    const result = handlers[`${method} ${target.replace(/\d+/, 'N')}`](request) ?? 404;
    const [status, reply] =
      typeof result === 'number' ? [result, { error: 'refused', token: 'abc' }] : [200, result];
    return { status, responseHeaders, responseBody: JSON.stringify(reply) };
  };
  const exchanges = [];
  test((line, body, headers = {}) => {
    const [method, target] = line.split(' ');
    const response = handle(method, target, body, headers);
    const seen = new Map(writes.map((write) => [write.key, { ...write, isSole }]));
    exchanges.push({
      method,
      target,
      headers,
      body: Buffer.from(JSON.stringify(body) ?? ''),
      writes: seen,
      ...response,
    });
    return JSON.parse(response.responseBody);
  });
  const recording = draftRoutes(exchanges, Object.keys(tables));
  tables = structuredClone(seed);

  const server = createServer(async (incoming, outgoing) => {
    const body = await json(incoming).catch(() => undefined);
    const response = handle(incoming.method, incoming.url, body, incoming.headers);
    outgoing.writeHead(response.status, response.responseHeaders).end(response.responseBody);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const address = { host: '127.0.0.1', port: server.address().port };
  const context = {
    address,
    targets: programTargets('app', [80]),
    folder: '.',
    signal: new AbortController().signal,
  };
  const stack = {
    detached: new Set(),
    async attempt(action) {
      let observation = {};
      const aroundLast = async (send) => {
        await send();
        observation = { writes, rows, change: rows.length > 0 ? 'rows' : 'none' };
      };
      return {
        ...(await tryAction(action, { ...context, serial: serial++, aroundLast })),
        ...observation,
      };
    },
    async discard() {
      tables = structuredClone(seed);
      starts++;
    },
  };
  const proven = await proveRoutes(recording, stack, { progress: () => undefined, remainingMs });
  return { ...proven, ...Object.values(proven.actions).at(-1), attempts: serial, starts };
}
