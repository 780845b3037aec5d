// The nodes and client services that `ordeal init` writes, and what a config makes of them.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { createRealClock } from '../../../../src/base/clock.ts';
import { composedNodes } from '../../../../src/config/compose/composed-nodes.ts';
import { draftConfig } from '../../../../src/config/draft-config.ts';
import { loadConfig } from '../../../../src/config/load-config.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

function project(services) {
  const folder = temporaryFolder('choice');
  writeFileSync(join(folder, 'compose.yaml'), JSON.stringify({ name: 'stack', services }));
  writeFileSync(join(folder, 'Dockerfile'), 'FROM scratch\n');
  return folder;
}

async function systemOf(services, fields) {
  const path = join(project(services), 'ordeal.yaml');
  const systems = { stack: { compose: 'compose.yaml', ...fields } };
  writeFileSync(path, JSON.stringify({ systems }));
  return (await loadConfig(path)).systems.get('stack');
}

const db = { image: 'postgres:16' };
const app = { image: 'shop:1', expose: [3000], depends_on: ['db'] };
const replicas = { ...app, deploy: { replicas: 2 } };

it.each([
  ['an application and its database', { db, app }, ['db', 'app'], ['app']],
  [
    'replicas and an unknown database',
    { db: { image: 'vendor/store', expose: [7000] }, app: replicas },
    ['db', 'app'],
    ['app'],
  ],
  [
    'a front end, a proxy and an API',
    {
      web: { image: 'web:1', expose: [80], depends_on: ['app'] },
      proxy: { image: 'nginx', depends_on: ['app'] },
      app,
      db,
    },
    ['web', 'proxy', 'app', 'db'],
    ['app'],
  ],
  [
    'a worker without ports',
    { db, worker: { image: 'shop:1', depends_on: ['db'] } },
    ['db', 'worker'],
    undefined,
  ],
  [
    'one-off jobs',
    {
      db,
      'db-migrate': { image: 'shop:1' },
      assets: { image: 'shop:1' },
      app: { ...app, depends_on: { assets: { condition: 'service_completed_successfully' } } },
    },
    ['db', 'app'],
    ['app'],
  ],
  [
    'ZooKeeper and Kafka',
    {
      zk: { image: 'zookeeper', deploy: { replicas: 3 } },
      k1: { image: 'confluentinc/cp-kafka' },
      k2: { image: 'confluentinc/cp-kafka' },
    },
    ['zk', 'k1', 'k2'],
    ['k1', 'k2'],
  ],
  [
    'stores and tools that are built',
    {
      logstash: { build: '.', expose: [5044], depends_on: ['elasticsearch'] },
      elasticsearch: { build: '.', expose: [9200] },
      createbuckets: { image: 'minio/mc' },
    },
    ['logstash', 'elasticsearch'],
    ['elasticsearch'],
  ],
  [
    'a sharded MongoDB',
    { shard: { image: 'mongo' }, router: { image: 'mongo', command: 'mongos --configdb c' } },
    ['shard', 'router'],
    ['router'],
    'mongodb',
  ],
  [
    'a database and its admin page',
    { admin: { image: 'dpage/pgadmin4', expose: [80], depends_on: ['db'] }, db },
    ['admin', 'db'],
    ['db'],
    'postgresql',
  ],
])('init: %s', async (_, services, nodes, clientServices, client = undefined) => {
  const { text } = await draftConfig(project(services), null);
  const { stack } = parse(text).systems;
  expect([stack.nodes, stack.clientServices, stack.client?.name]).toEqual([
    nodes,
    clientServices,
    client,
  ]);
});

const choicesFor = async (services, without = []) =>
  (await draftConfig(project(services), null, without)).choices;

it.each([
  ...[
    'hotel-api',
    'admin-console',
    'heartbeat',
    'consulting',
    'server',
    'redis-shop',
    'spring-mongo',
    'order-exporter',
  ].map((name) => ({ image: `example/${name}:1` })),
  { command: 'node server.js --database mongodb://mongo/test' },
  { command: 'sh -c "until psql -h db; do sleep 1; done; node index.js"' },
])('init sends requests to the application %j', async (fields) => {
  expect(await choicesFor({ db, app: { ...app, ...fields } })).toContain(
    'app  faults and requests',
  );
});

it('init names the default port of a service that has several', async () => {
  expect(await choicesFor({ db, app: { ...app, ports: [53, 8081] } })).toContain(
    'app  faults and requests, on port 53 unless a request sets another, as in `port: 8081`',
  );
});

it.each([
  ['otel/opentelemetry-collector-contrib', 'tool'],
  ['docker.elastic.co/beats/heartbeat:8', 'tool'],
  ['redpandadata/console', 'tool'],
  ['oliver006/redis_exporter', 'tool'],
  ['redis/redis-stack-server', 'database'],
  ['mcr.microsoft.com/mssql/server:2022', 'database'],
  ['example/shop-postgres', 'database'],
])('init recognises %s as a %s', async (image, kind) => {
  const [choice] = await choicesFor({ other: { ...app, image, expose: [9000] }, app, db });
  expect(choice).toContain(kind);
});

it('init recognises a variant of a database by its port', async () => {
  const store = { image: 'example/postgres-wal2json', expose: [5432] };
  expect(await choicesFor({ db: store, app: { image: 'shop:1', expose: [8080] } })).toContain(
    'app  faults and requests',
  );
});

it('init says why it leaves each service out', async () => {
  const services = {
    app: { ...app, depends_on: { assets: { condition: 'service_completed_successfully' } } },
    mailer: { image: 'shop:1', command: 'node mailer.js mysql://db/shop' },
    seed: { image: 'cassandra' },
    assets: { image: 'shop:1' },
    setup: { image: 'shop:1' },
    shell: { image: 'redis', command: 'redis-cli monitor' },
    debug: { image: 'shop:1', profiles: ['debug'] },
    spare: { image: 'shop:1', scale: 0 },
    db,
  };
  expect(await choicesFor(services, ['db'])).toEqual([
    'app     faults and requests',
    'mailer  faults, no requests: it declares no port',
    'seed    faults, no requests: it looks like a database or broker that other services use',
    'assets  no faults or requests: app waits for it to complete',
    'setup   no faults or requests: its name suggests a one-shot job',
    "shell   no faults or requests: it runs a database's command-line tool",
    'debug   not started: COMPOSE_PROFILES lists none of its profiles',
    'spare   not started: it has 0 replicas',
    'db      not started: it is listed in "without"',
  ]);
});

it('a config without nodes keeps the released choice', async () => {
  const names = async (fields) => {
    const { nodes } = await systemOf({ db, app: replicas }, fields);
    return nodes.names(nodes.default);
  };
  expect(await names({})).toEqual(['app-1', 'app-2']);
  expect(await names({ client: 'postgresql' })).toEqual(['db']);
});

it('a client service must be a node', async () => {
  const loading = systemOf({ db, app }, { nodes: ['db'], clientServices: ['app'] });
  await expect(loading).rejects.toThrow(/ordeal.yaml:1.*app is not one of the nodes/);
});

it('clients are spread over the client services only', async () => {
  const register = {
    read: { get: '/{key}' },
    write: { put: '/{key}/{value}' },
    cas: { put: '/{key}/{from}/{to}' },
  };
  const fields = { nodes: ['db', 'app'], clientServices: ['app'], client: { http: { register } } };
  const system = await systemOf({ db, app: replicas }, fields);
  const reached = new Set();
  await system.openClient({
    process: 0,
    nodes: ['db', 'app-1', 'app-2'],
    workload: 'register',
    options: {},
    clock: createRealClock(),
    endpoint: async (node) => reached.add(node) && { host: '127.0.0.1', port: 1 },
  });
  expect([...reached]).toEqual(['app-1', 'app-2']);
});

it('a port in peers still serves clients', () => {
  const folder = project({ kv: { image: 'kv:1', expose: [7000, 8080] } });
  const file = { path: join(folder, 'ordeal.yaml'), text: '' };
  const { implementation } = composedNodes(
    file,
    { compose: 'compose.yaml', peers: [7000] },
    { name: 'kv' },
  );
  const { ports } = implementation.node({ id: 'kv', nodes: ['kv'], options: {} });
  expect(Object.values(ports)).toEqual([8080, 7000]);
});
