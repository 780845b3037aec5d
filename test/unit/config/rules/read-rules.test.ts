// Mistakes in `actions` and `checks` are reported with their position before anything starts.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createRandom } from '../../../../src/base/random.ts';
import { loadConfig } from '../../../../src/config/load-config.ts';
import { root } from '../../../support/imports.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const ACTION = '{ post: /orders, body: "{id}" }';
const CHECK = '{ exactlyOnce: order, sql: SELECT 1 }';
const PARTS = 'parts: { a: { sql: x }, b: { get: /b } }';

async function loadAll({ action = ACTION, check = CHECK, more = '', image = 'postgres' }) {
  const path = join(temporaryFolder('rules'), 'ordeal.yaml');
  const text = `systems:
  shop:
    compose: { services: { app: { image: shop, expose: [80] }, db: { image: ${image} }, job: { image: job } } }
    actions: { order: ${action} }
    ${check === null ? '' : `checks: { once: ${check} }`}
    ${more}
`;
  writeFileSync(path, text);
  return await loadConfig(path);
}

const load = async (parts) => (await loadAll(parts)).systems.get('shop');

it('without nodes, every long-running service gets faults', async () => {
  const { nodes, workloads, usualNemeses } = await load({});
  expect(nodes.names(nodes.default)).toEqual(['app', 'db', 'job']);
  expect(usualNemeses).toEqual([
    'partition',
    'kill',
    'pause',
    'connection',
    'restart',
    'recreate',
    'http',
  ]);
  expect(workloads).toEqual(['shop-rules']);
});

it('without checks, a stack with a database uses footprints', async () => {
  expect((await load({ check: null })).workloads).toEqual(['shop-footprints']);
});

it.each([
  ['SELECT id FROM charges', 'valid'],
  ['SELECT id FROM charges LIMIT 10', 'unknown'],
])('ten rows of `%s` for thirty requests are %s', async (sql, expected) => {
  const config = await loadAll({ check: `{ atMostOnce: order, sql: ${sql} }` });
  const [checker] = config.workloads.get('shop-rules').create({ random: createRandom(1) }).checkers;
  const ids = Array.from({ length: 30 }, (_, id) => id);
  const pair = (op, value) => [
    { ...op, type: 'invoke' },
    { ...op, type: 'ok', value },
  ];
  const events = [
    ...ids.flatMap((id) => pair({ f: 'order', value: { id } }, { id })),
    ...pair({ f: 'observe-final', key: 'once' }, ids.slice(0, 10)),
  ];
  const history = events.map((op, index) => ({ ...op, process: 0, index, time: index }));
  expect((await checker.check(history)).verdict).toBe(expected);
});

it('reads examples/shop', async () => {
  const { systems } = await loadConfig(join(root, 'examples/shop/ordeal.yaml'));
  const { nodes } = systems.get('shop');
  expect(nodes.names(nodes.default)).toEqual(['app-1', 'app-2', 'mailer', 'db']);
});

it.each([
  [{ action: '{ body: "{id}" }' }, 4, 'expected one of get, put, post, patch, delete, sql'],
  [{ action: '{ get: /a, body: "{id}" }' }, 4, 'a GET request cannot have a body'],
  [{ action: '{ post: "/{id}/{amout}" }' }, 4, 'unknown placeholder {amout}'],
  [{ action: '{ post: "/{id}", port: 81 }' }, 4, 'app has no port 81'],
  [{ action: '{ post: "/{id}", ok: 303, fail: 303 }' }, 4, 'status 303 is in both'],
  [{ action: '{ post: "/{id}", fail: 200 }' }, 4, 'ok must list the others'],
  [{ action: '{ post: "/{id}", values: { n: { min: 2, max: 1 } } }' }, 4, 'min to be at most max'],
  [{ action: '{ post: "/{id}", renewedBy: opn }' }, 4, 'renewedBy: unknown action opn'],
  [{ action: '{ post: "/{id}", renewedBy: order }' }, 4, 'cannot be used in the renewal order'],
  [{ action: '{ post: /, renewedBy: b }, b: { post: /, weight: 2 }' }, 4, 'weight cannot be used'],
  [
    { action: '{ post: /, renewedBy: b, values: { round: [1] } }, b: { post: / }' },
    4,
    '{round} comes from the renewal b',
  ],
  [{ action: '{ post: "/{id}/{round}" }' }, 4, 'unknown placeholder {round}'],
  [{ action: '{ post: /orders }' }, 5, 'the action order does not send {id}'],
  [
    {
      action: '{ post: "/{id}/{options.ammount}" }',
      more: 'options: [{ name: amount, default: 1 }]',
    },
    4,
    '{options.ammount} names an undeclared option',
  ],
  [{ check: '{ sum: 1, get: "/{options.a}" }' }, 5, '{options.a} names an undeclared option'],
  [{ check: '{ sum: 1, sql: "SELECT {options.a}" }' }, 5, 'undeclared option'],
  [{ check: '{ sum: 1, sql: x, watch: long }' }, 5, 'watch: expected a duration'],
  [{ check: null, image: 'redis' }, 4, 'actions cannot be used without checks'],
  [{ check: '{ exactlyOnce: ordr, sql: x }' }, 5, 'unknown action ordr'],
  [{ check: '{ sql: x }' }, 5, 'expected one of exactlyOnce'],
  [{ check: '{ sum: 1, noRows: always, sql: x }' }, 5, 'got sum and noRows'],
  [{ check: '{ sum: 1 }' }, 5, 'once: expected one of get'],
  [{ check: '{ sum: 1, command: ls }' }, 5, 'command needs a service'],
  [{ check: '{ sum: 1, command: ls, service: dbs }' }, 5, 'unknown service dbs'],
  [{ check: '{ sum: 1, get: /a, service: job }' }, 5, 'the service job declares no port'],
  [{ check: '{ sum: 1, get: "/a/{id}" }' }, 5, 'an observation cannot use the placeholder {id}'],
  [{ check: '{ sum: 1, get: /a, value: total }' }, 5, 'expected a path'],
  [{ check: '{ sum: 1, sql: x, body: a }' }, 5, 'body cannot be used with sql'],
  [{ check: '{ sum: order.amount, sql: x }' }, 5, 'the action order has no value amount'],
  [{ check: '{ exactlyOnce: order, by: cart, sql: x }' }, 5, 'does not capture cart'],
  [{ check: '{ sum: 1, get: "/{page}", every: 1s }' }, 5, 'every needs one snapshot'],
  [{ check: '{ sum: 1, get: "/{cursor}" }' }, 5, '{cursor} needs next'],
  [
    { action: '{ steps: [{ post: "/{id}" }], retries: 1 }' },
    4,
    'retries cannot be used with steps',
  ],
  [{ action: '{ post: "/{a}", capture: { a: $.a } }' }, 4, 'unknown placeholder {a}'],
  [{ action: '{ post: "/{id}", ok: { state: paid } }' }, 4, 'ok: unknown field state'],
  [{ action: '{ post: "/{id}", ok: { status: paid } }' }, 4, 'expected a status'],
  [{ action: '{ run: x, fail: 409 }' }, 4, 'expected exit codes'],
  [{ more: 'session: { headers: { A: "{token}" } }' }, 6, 'unknown placeholder {token}'],
  [{ check: '{ sum: 1, sql: x, every: often }' }, 5, 'expected a duration'],
  [
    { check: '{ noRows: eventually, sql: x, every: 1s }' },
    5,
    'every cannot be combined with noRows: eventually',
  ],
  [{ check: '{ allOrNothing: order }' }, 5, 'allOrNothing needs parts'],
  [{ check: '{ allOrNothing: order, parts: { a: { sql: x } } }' }, 5, 'parts'],
  [{ check: `{ allOrNothing: order, ${PARTS}, every: 1s }` }, 5, 'not one snapshot'],
  [{ check: `{ allOrNothing: order, ${PARTS}, sql: x }` }, 5, 'sql cannot be used beside parts'],
  [{ check: `{ allOrNothing: order, ${PARTS}, sum: 1 }` }, 5, 'got allOrNothing and sum'],
  [{ check: `{ exactlyOnce: order, sql: x, ${PARTS} }` }, 5, 'without allOrNothing'],
  [{ check: '{ allOrNothing: order, parts: [once, twice] }' }, 5, 'name of a check of ids'],
  [
    { check: '{ allOrNothing: order, parts: { a: { sql: x }, b: { sql: x } } }' },
    5,
    'the parts a and b have the same observation',
  ],
  [{ more: 'client: postgresql' }, 6, 'client cannot be combined'],
])('%j', async (parts, line, message) => {
  const error = await load(parts).catch((thrown) => thrown);
  expect(error.message).toContain(`ordeal.yaml:${line}:`);
  expect(error.message).toContain(message);
});
