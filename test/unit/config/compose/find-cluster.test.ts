// Whether `ordeal init` drafts a cluster or an application.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { draftConfig } from '../../../../src/config/draft-config.ts';
import { loadConfig } from '../../../../src/config/load-config.ts';
import { projectWith } from '../../../support/project-files.ts';

/** Loads the draft as a user completes it: with the suggested client, if there is one. */
async function draft(services: object) {
  const volumes = { n1: {}, n2: {}, n3: {} };
  const folder = projectWith({
    'compose.yaml': JSON.stringify({ name: 'stack', services, volumes }),
    Dockerfile: 'FROM scratch\nEXPOSE 7000',
  });
  const { text } = await draftConfig(folder, null);
  const path = join(folder, 'ordeal.yaml');
  writeFileSync(
    path,
    text.replace(/# client:.*/s, (example) => example.replaceAll('# ', '')),
  );
  return { ...parse(text).systems.stack, system: (await loadConfig(path)).systems.get('stack') };
}

const NAMES = ['n1', 'n2', 'n3'];
const three = (service: object) => ({ n1: service, n2: service, n3: service });
const [etcd, proxy, db] = [{ image: 'etcd:3' }, { image: 'nginx' }, { image: 'postgres:16' }];
const patroni = { build: '.', command: 'patroni /etc/patroni.yml', expose: [5432] };
const server = { image: 'mine:1', expose: [8080] };
const peer = { ...server, environment: { PEERS: 'n1:7000,n2:7000,n3:7000' } };
const withVolumes = Object.fromEntries(
  NAMES.map((name) => [name, { ...server, volumes: [`${name}:/data`] }]),
);

it.each([
  ['Patroni and etcd', { etcd, ...three(patroni) }, 'postgresql'],
  [
    'Patroni, etcd and HAProxy from one image',
    {
      dcs: { image: 'patroni', command: 'etcd --name dcs' },
      haproxy: { image: 'patroni', command: 'haproxy', expose: [5000] },
      ...three({ image: 'patroni' }),
    },
    'postgresql',
    ['haproxy'],
  ],
  [
    'Patroni behind a proxy that lists its statistics port first',
    { etcd, lb: { image: 'haproxy', expose: [7000, 5000] }, ...three(patroni) },
    { name: 'postgresql', port: 5000 },
    ['lb'],
  ],
  ['etcd', three(etcd), 'etcd'],
  [
    'etcd behind HAProxy',
    { lb: { image: 'haproxy', expose: [2379] }, ...three(etcd) },
    'etcd',
    ['lb'],
  ],
  [
    'etcd beside its gRPC proxy',
    { n4: { ...etcd, command: 'etcd grpc-proxy start', expose: [2379] }, ...three(etcd) },
    'etcd',
  ],
  ['etcd in a custom image', three({ ...server, command: '/bin/etcd' }), 'etcd'],
  ['a known store without a client', three({ image: 'consul' }), undefined],
  ['a custom store', three({ build: '.' }), undefined],
  ['peers behind a proxy', { proxy, ...three(peer) }, undefined, ['proxy']],
  ['a custom store with a coordinator', { etcd, ...withVolumes }, undefined],
])('a cluster: %s', async (_, services, client, served = NAMES) => {
  const { system, ...written } = await draft(services);
  const settings = typeof client === 'string' ? { name: client } : client;
  expect([written.clientServices, written.client?.port]).toEqual([served, settings?.port]);
  expect(written.client).toEqual(
    settings && expect.objectContaining({ ...settings, maintenance: true }),
  );
  expect(written.nodes).toEqual(Object.keys(services));
  expect([system.recovery.isApplication, system.usualNemeses]).toEqual([false, undefined]);
  expect(system.workloads).toContain(client ? 'set' : 'register');
});

it.each([
  ['replicas and a database', { db, web: { ...server, deploy: { replicas: 3 } } }, ['web']],
  ['peers that share a database', { db, ...three(peer) }, NAMES],
  ['replicas that keep their data in etcd', { etcd, ...three(server) }, NAMES],
  ['an outside database', three({ ...server, environment: { DB: 'postgres://db/shop' } }), NAMES],
  ['stateless replicas behind a proxy', { proxy, ...three(server) }, ['proxy']],
  ['different services of one image', { orders: server, stock: server }, ['orders', 'stock']],
  ['a web server in front of Patroni', { etcd, ...three(patroni), web: server }, ['web']],
])('an application: %s', async (_, services, expected) => {
  const { system, clientServices } = await draft(services);
  expect([system.recovery.isApplication, clientServices]).toEqual([true, expected]);
});

const copies = (prefix: string, service: object) =>
  Object.fromEntries([1, 2, 3].map((number) => [`${prefix}${number}`, service]));
const mongod = (flags: string) => ({ image: 'mongo', command: `mongod ${flags}` });
const elected = (status: string) => ({ status, automaticFailover: true });
const web = { image: 'shop', expose: [3000] };
const OTHERS = ['e1', 'e2', 'e3'];

it.each([
  [
    'Patroni, etcd and HAProxy from one image',
    {
      ...copies('e', { image: 'patroni', command: 'etcd --name e' }),
      front: { image: 'patroni', command: 'haproxy', expose: [5000, 5001] },
      ...three({ image: 'patroni' }),
    },
    {
      database: { nodes: NAMES, electedBy: 'etcd', ...elected('postgresql') },
      etcd: { nodes: OTHERS, ...elected('etcd') },
    },
    ['front'],
  ],
  [
    'Patroni beside a proxy without a database port',
    {
      etcd: { ...etcd, scale: 3 },
      lb: { image: 'haproxy', expose: [7000] },
      ...three(patroni),
    },
    {
      database: { nodes: NAMES, electedBy: 'etcd-group', ...elected('postgresql') },
      'etcd-group': { nodes: ['etcd'], ...elected('etcd') },
    },
    NAMES,
  ],
  [
    'etcd with a proxy of the same image, a UI and an exporter',
    {
      ...three(etcd),
      n4: { ...etcd, command: 'etcd grpc-proxy start' },
      ui: server,
      keys: { ...server, image: 'etcdkeeper' },
      'etcd-exporter': etcd,
    },
    { etcd: { nodes: NAMES, ...elected('etcd') } },
    NAMES,
  ],
  [
    'Redis with Sentinels',
    {
      ...copies('e', { image: 'bitnami/redis-sentinel', expose: [26379] }),
      ...three({ image: 'redis' }),
    },
    {
      redis: { nodes: NAMES, electedBy: 'sentinels', ...elected('redis') },
      sentinels: { nodes: OTHERS, topology: 'leaderless' },
    },
    [...NAMES, ...OTHERS],
  ],
  [
    'a sharded MongoDB',
    {
      ...copies('e', mongod('--configsvr --replSet cfg')),
      n1: { image: 'mongo', entrypoint: '/start.sh' },
      n2: mongod('--shardsvr --replSet=rs1'),
      arbiter: mongod('--shardsvr --replSet rs1'),
      second: { ...mongod('--shardsvr --replSet rs2'), scale: 3 },
      front: { image: 'mongo', command: 'mongos --configdb cfg/e1' },
    },
    {
      rs1: {
        nodes: ['n1', 'n2', 'arbiter'],
        witnesses: ['arbiter'],
        status: 'mongodb',
        automaticFailover: false,
      },
      rs2: { nodes: ['second'], ...elected('mongodb') },
      cfg: { nodes: OTHERS, ...elected('mongodb') },
    },
    ['front'],
  ],
  [
    'Galera behind ProxySQL',
    {
      ...three({ image: 'mariadb', command: '--wsrep-on' }),
      sql: { image: 'proxysql', expose: [6033] },
    },
    { mysql: { nodes: NAMES, topology: 'leaderless', automaticFailover: true } },
    ['sql'],
  ],
  [
    'Consul with an agent that does not vote',
    {
      ...three({ image: 'consul', command: 'agent -server' }),
      n4: { image: 'consul', command: 'agent' },
    },
    { consul: { nodes: [...NAMES, 'n4'], voters: NAMES } },
    [...NAMES, 'n4'],
  ],
  [
    'a custom store behind a router',
    { ...withVolumes, router: server },
    { main: { nodes: NAMES } },
    ['router'],
  ],
  [
    'a lock service',
    { ...copies('lock', { ...server, depends_on: ['store'] }), store: server },
    { main: { nodes: ['lock1', 'lock2', 'lock3'], electedBy: 'store' } },
    ['lock1', 'lock2', 'lock3'],
  ],
  [
    'an application over Patroni and a pooler',
    {
      etcd,
      ...three(patroni),
      pool: { image: 'pgbouncer', expose: [6432], depends_on: NAMES },
      web,
    },
    { database: { nodes: NAMES, electedBy: 'etcd', ...elected('postgresql') } },
    ['web'],
  ],
  [
    'an application over a primary, its replica and another database',
    { 'db-primary': db, 'db-replica': db, audit: db, web },
    {
      postgresql: {
        nodes: ['db-primary', 'db-replica'],
        status: 'postgresql',
        automaticFailover: false,
      },
    },
    ['web'],
  ],
  [
    'an application over a custom store',
    { ...three(peer), web },
    { main: { nodes: NAMES } },
    ['web'],
  ],
])('the groups of %s', async (_, services, groups, clientServices) => {
  const { system, ...written } = await draft(services);
  expect(Object.entries(written.groups)).toEqual(Object.entries(groups));
  expect(written.clientServices).toEqual(clientServices);
  expect(system.recovery.isApplication).toBe('web' in services);
});

it.each([
  ['equal members', three(etcd)],
  ['independent databases', { ...three(db), web }],
  ['a scaled cache', { cache: { image: 'redis', scale: 3 }, web }],
  ['workers with leases', { db, ...three({ ...server, environment: { LEASE_MS: 5 } }) }],
  ['a single broker', { ...three({ image: 'zookeeper' }), kafka: { image: 'kafka' } }],
])('no groups for %s', async (_, services) => {
  expect((await draft(services)).groups).toBeUndefined();
});
