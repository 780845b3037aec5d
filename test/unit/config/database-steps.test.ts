// Database steps without a database: finding the service and its login, quoting, and aborting.

import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, it } from 'vitest';
import { fillMongo } from '../../../src/clients/databases/mongo-template.ts';
import { fillRedis } from '../../../src/clients/databases/redis-template.ts';
import { fillSql } from '../../../src/clients/databases/sql-template.ts';
import { credentialsOf } from '../../../src/config/compose/recognize/logins.ts';
import { clusterAt, databaseStep, projectOfServices } from '../../support/database-step.ts';

const MONGO = { db: { image: 'mongo' } };
const FIND = { mongo: { find: 'a' }, database: 'shop' };
const member = { image: 'mongo', command: '--replSet a' };

it.each([
  ['pg', { sql: 'x' }, { a: { image: 'postgres' }, b: { image: 'x/postgres-exporter' } }],
  ['mysql2', { sql: 'x' }, { a: { image: 'ours', expose: [3306] } }],
  ['mysql2', { sql: 'x', service: 'a', driver: 'mysql' }, { a: { image: 'tidb', expose: [4000] } }],
  ['mongodb', FIND, { a: member, b: member, c: { image: 'mongo-express' } }],
  [
    'mongodb',
    { mongo: { find: 'a' } },
    { ...MONGO, a: { image: 'a', environment: { U: 'mongodb://db/shop' } } },
  ],
])('uses %s for %j', (name, step, services) => {
  expect(databaseStep(step, services).packages).toEqual([name]);
});

it.each([
  ['redis needs a service', { redis: 'PING' }, { a: { image: 'redis' }, b: { image: 'valkey' } }],
  ['not closed', { redis: 'GET "a' }, MONGO],
  ['needs the name of a database', { mongo: { find: 'a' } }, MONGO],
  ['may omit documents', { mongo: { find: 'a', singleBatch: true } }, MONGO],
  ['too many digits', { mongo: { find: 'a', filter: { n: 2 ** 60 } } }, MONGO],
  ['driver cannot be used', { ...FIND, driver: 'mysql' }, MONGO],
  ['only the last', { ...FIND, noRows: 'always', mongo: [{ find: 'a' }, { find: 'b' }] }, MONGO],
  ['has no port 1', { ...FIND, port: 1 }, MONGO],
])('reports "%s" with the line', (message, step, services) => {
  expect(() => databaseStep(step, services)).toThrow(new RegExp(`^ordeal.yaml:\\d+.*${message}`));
});

it.each([
  [
    'mysql',
    { environment: { MYSQL_ROOT_PASSWORD: 'r', MYSQL_USER: 'u' } },
    { user: 'root', password: 'r' },
  ],
  [
    'mysql',
    { environment: { MARIADB_USER: 'u', MARIADB_PASSWORD: 'p' } },
    { user: 'u', password: 'p' },
  ],
  [
    'redis',
    { command: ['sh', '-c', 'redis-server --requirepass "$$P"'], environment: { P: 'p' } },
    { password: 'p' },
  ],
])('infers the login of %s from %j', (image, fields, login) => {
  const { services } = projectOfServices({ db: { image, ...fields } });
  expect(credentialsOf(image, services.get('db'))).toEqual(login);
});

it('quotes a value for its place in a MySQL statement', () => {
  expect(fillSql(`{v},"{v}",'\\'{v}' # {v}`, { v: `'"\\` }, 'mysql').trim()).toBe(
    String.raw`'''"\\' ,"'""\\",'\'''"\\'`,
  );
});

it('refuses a value where it cannot stay data', () => {
  const scope = { v: '$a', object: { $gt: 0 } };
  expect(() => fillSql("'\\{v}'", scope, 'mysql')).toThrow('backslash');
  expect(() => fillSql("'{v}", scope, 'postgresql')).toThrow('not closed');
  expect(() => fillRedis('EVAL "return {v}" 0', scope)).toThrow('Lua');
  for (const filter of [{ a: '{object}' }, { '{v}': 1 }, { $where: '{v}' }]) {
    expect(() => fillMongo({ find: 'a', filter }, scope)).toThrow();
  }
});

it.each([
  ['postgres', { sql: 'x' }],
  ['mysql', { sql: 'x' }],
  ['mongo', FIND],
  ['redis', { redis: 'PING' }],
])(
  'closes the connection to a silent %s on abort, and reports a refused one',
  async (image, step) => {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const cluster = clusterAt({ host: '127.0.0.1', port: server.address().port });
    const source = databaseStep(step, { db: { image } });
    const control = new AbortController();
    const result = source.read(cluster, {}, control.signal).catch((error) => error);
    const [socket] = await once(server, 'connection');
    socket.on('error', () => undefined).resume();
    control.abort('stop');
    expect(await result).toBe('stop');
    await new Promise((resolve) => server.close(resolve));
    await expect(source.read(cluster, {}, new AbortController().signal)).rejects.toMatchObject({
      code: 'ECONNREFUSED',
    });
  },
);
