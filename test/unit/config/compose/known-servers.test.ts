// What the facts of the servers read from a Compose project, for `init` and for a loaded config.

import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { readyClient, readyClients } from '../../../../src/clients/ready/ready-client.ts';
import { openProject } from '../../../../src/config/compose/open-project.ts';
import { inferLogin } from '../../../../src/config/compose/recognize/logins.ts';
import { draftConfig } from '../../../../src/config/draft-config.ts';
import { CLUSTER } from '../../../../src/config/groups/declared.ts';
import { loadConfig } from '../../../../src/config/load-config.ts';
import { readDefinitions } from '../../../../src/config/typescript/read-definitions.ts';
import { readYamlConfig } from '../../../../src/config/yaml/read-config.ts';
import { portName, serverNamed } from '../../../../src/registry/servers.ts';
import { deploymentOf } from '../../../../src/runtime/deployment/deployment.ts';
import { projectWith } from '../../../support/project-files.ts';

const NAMES = ['n1', 'n2', 'n3'];
const SECRET = 'hunter2';
const compose = './compose.yaml';
const three = (service: object) => ({ n1: service, n2: service, n3: service });
const project = (services: object, files = {}) =>
  projectWith({ 'compose.yaml': JSON.stringify({ name: 'stack', services }), ...files });
const servicesIn = (folder: string) => [...openProject(join(folder, compose)).services.values()];
const configOf = (stack: object) => JSON.stringify({ systems: { stack } });
const definitionOf = (folder: string, stack: object) =>
  readYamlConfig({ path: join(folder, 'ordeal.yaml'), text: configOf(stack) }).systems[0];

/** Resolves to the node n1, as Docker would start it. */
async function load(folder: string, text: string) {
  writeFileSync(join(folder, 'ordeal.yaml'), text);
  const { implementation } = (await loadConfig(join(folder, 'ordeal.yaml'))).systems.get('stack');
  return deploymentOf({ implementation, nodes: NAMES, options: {} }, 'docker').planned('n1');
}

async function init(services: object, files = {}) {
  const folder = project(services, files);
  const { text } = await draftConfig(folder, null);
  return { ...parse(text).systems.stack, folder, text, node: await load(folder, text) };
}

const NATS = `cluster { port: 6222, authorization { user: route, password: other } }
# port: 1
listen: 0.0.0.0:4300
accounts { $SYS { users: [{ user: sys, password: other }] }
  APP { users: [{ user: app, password: "${SECRET}" }] } }`;
const PATRONI = `restapi:
  listen: 0.0.0.0:8008
postgresql:
  listen: 0.0.0.0:5444
  authentication:
    replication: { username: copy, password: other }
    superuser:
      username: app
      password: ${SECRET}`;

const SERVERS = [
  ['etcd', 2379, 'root', { image: 'bitnami/etcd', environment: { ETCD_ROOT_PASSWORD: SECRET } }],
  [
    'postgresql',
    5444,
    'app',
    { build: '.', expose: [8008] },
    { Dockerfile: 'FROM debian\nCOPY p.yml /\nCMD patroni /p.yml', 'p.yml': PATRONI },
  ],
  [
    'postgresql',
    5432,
    'postgres',
    { image: 'spilo-16', environment: { PGPASSWORD_SUPERUSER: SECRET } },
  ],
  [
    'redis',
    7000,
    undefined,
    { image: 'redis', command: 'redis-server /conf/b.conf', volumes: ['./conf:/conf'] },
    { 'conf/a.conf': 'port 1', 'conf/b.conf': `port 7000\r\nrequirepass "${SECRET}"\r\n` },
  ],
  [
    'mongodb',
    27_018,
    'root',
    {
      image: 'bitnami/mongodb',
      command: '--shardsvr --replSet a',
      environment: { MONGODB_ROOT_PASSWORD: SECRET },
    },
  ],
  [
    'mysql',
    3306,
    'root',
    { build: '.', expose: [4567], environment: { MYSQL_ROOT_PASSWORD: SECRET } },
    { Dockerfile: 'FROM percona/percona-xtradb-cluster:8.0' },
  ],
  [
    'nats',
    4300,
    'app',
    { image: 'nats', expose: [8222], command: '-c /n.conf', volumes: ['./n.conf:/n.conf'] },
    { 'n.conf': NATS },
  ],
  [
    'rabbitmq',
    5672,
    'guest',
    { image: 'rabbitmq', expose: [15_672, 5672], environment: { RABBITMQ_DEFAULT_PASS: SECRET } },
  ],
  [
    's3',
    9000,
    'app',
    {
      image: 'minio/minio',
      command: 'server http://n{1...3}/data',
      environment: { MINIO_ROOT_USER: 'app', MINIO_ROOT_PASSWORD: SECRET },
    },
  ],
  [
    'zookeeper',
    22_181,
    null,
    { image: 'confluentinc/cp-zookeeper', environment: { ZOOKEEPER_CLIENT_PORT: 22_181 } },
  ],
] as const;

it('has an example for every client', () => {
  expect(new Set(SERVERS.map(([name]) => name))).toEqual(new Set(readyClients.keys()));
});

it.each(SERVERS)(
  'init finds %s on port %d, and its login',
  async (name, port, user, service, files = {}) => {
    const { client, clientServices, node, text, folder } = await init(three(service), files);
    expect([client.name, clientServices, Object.values(node.ports)[0]]).toEqual([
      name,
      NAMES,
      port,
    ]);
    const { settings } = inferLogin(serverNamed(name), servicesIn(folder));
    expect([settings.user, settings.password]).toEqual([
      user ?? undefined,
      user === null ? undefined : SECRET,
    ]);
    expect(text).toMatch(user === null ? /No password/ : /The login comes from .* of n1/);
    expect(text).not.toContain(SECRET);
  },
);

it.each(SERVERS)(
  '%s reports roles in every form of config',
  (name, port, _user, service, files = {}) => {
    const folder = project(three(service), files);
    const attach = { nodes: { n1: '127.0.0.1', n2: '127.0.0.2', n3: '127.0.0.3' }, ports: [port] };
    const file = { path: join(folder, 'ordeal.config.ts'), text: '' };
    for (const node of [{ compose }, { attach }]) {
      for (const fields of [{}, { groups: { main: { nodes: NAMES } } }]) {
        const typed = readDefinitions(file, [
          { name: 'stack', node, client: readyClient(name), ...fields },
        ]);
        for (const each of [
          definitionOf(folder, { ...node, client: name, ...fields }),
          ...typed.systems,
        ])
          expect((each[CLUSTER]?.groups[0].status ?? each).roles).toEqual(
            readyClients.get(name).roles,
          );
      }
      const named = definitionOf(folder, {
        ...node,
        groups: { main: { nodes: NAMES, status: name } },
      });
      expect(named[CLUSTER].groups[0].status.packages).toEqual(readyClients.get(name).packages);
    }
  },
);

it("applies the facts of a project's own server", async () => {
  const folder = project({
    ...three({ image: 'store', environment: { KEY: SECRET } }),
    web: { image: 'web', scale: 4 },
  });
  const facts = {
    ...{ name: 'store', title: 'Store', ports: { api: 7000 } },
    client: { workloads: ['set'], packages: [], roles: ['member'] },
    services: {
      images: /^store$/,
      login: (service) => ({ password: service.variable('KEY') }),
      group: () => ({ topology: 'leaderless' }),
    },
  };
  const client = readyClient({ facts, driver: { client: ({ options }) => options } });
  const [definition] = readDefinitions({ path: join(folder, 'ordeal.config.ts'), text: '' }, [
    { name: 'stack', node: { compose }, client, workloads: ['set'] },
  ]).systems;
  expect(definition).toMatchObject({
    node: { services: NAMES },
    topology: 'leaderless',
    roles: ['member'],
  });
  expect(
    await definition.client({ home: 'n1', nodes: NAMES, addresses: {}, options: {} }),
  ).toMatchObject({ password: SECRET });
});

it("promises a failover for Bitnami's Redis Cluster, with a creator inside or outside it", async () => {
  const names = [...NAMES, 'n4', 'n5', 'n6'];
  const node = {
    image: 'bitnami/redis-cluster:7.4',
    environment: { REDIS_NODES: names.join(' ') },
  };
  const environment = {
    ...node.environment,
    REDIS_CLUSTER_CREATOR: 'yes',
    REDIS_CLUSTER_REPLICAS: 1,
  };
  for (const creator of ['n6', 'creator']) {
    const services = {
      ...Object.fromEntries(names.map((name) => [name, node])),
      [creator]: { ...node, environment },
    };
    expect(await init(services)).toMatchObject({
      nodes: names,
      client: { name: 'redis' },
      automaticFailover: true,
    });
  }
});

const mongod = { image: 'mongo', command: '--replSet rs' };
const galera = { image: 'mariadb', command: '--wsrep-on' };
const kafka = (roles: string) => ({
  image: 'apache/kafka',
  scale: 3,
  environment: { KAFKA_PROCESS_ROLES: roles },
});
const HAPROXY =
  'listen replicas\n bind *:3306\n server a n1:3306\nfrontend app\n bind :13306\n default_backend all\nbackend all\n server a n1:3306';

it.each([
  ['pgvector', three({ image: 'pgvector/pgvector:pg16' }), { client: { name: 'postgresql' } }],
  [
    'repmgr',
    three({
      image: 'bitnami/postgresql-repmgr:16',
      environment: { REPMGR_PARTNER_NODES: 'n1,n2,n3' },
    }),
    { client: { name: 'postgresql' }, automaticFailover: true },
  ],
  [
    'multi-primary Group Replication',
    three({ image: 'mysql', command: '--group-replication-single-primary-mode=OFF' }),
    { topology: 'leaderless' },
  ],
  [
    'an arbiter that a job adds',
    {
      ...three(mongod),
      form: { image: 'mongo', entrypoint: '/form.sh', volumes: ['./form.sh:/form.sh'] },
    },
    { nodes: NAMES, groups: { mongodb: { witnesses: ['n3'] } }, clientServices: ['n1', 'n2'] },
    { 'form.sh': 'mongosh --host n1 --eval \'rs.addArb("n3:27017")\'' },
  ],
  [
    'an observer',
    three({
      image: 'zookeeper',
      environment: {
        ZOO_SERVERS: 'server.1=n1:2888:3888;2181 server.3=n3:2888:3888:observer;2181',
      },
    }),
    { groups: { zookeeper: { voters: ['n1', 'n2'] } } },
  ],
  [
    "a proxy's unpublished port for writes",
    { ...three(galera), front: { image: 'haproxy', volumes: ['./h.cfg:/h.cfg'] } },
    { clientServices: ['front'], client: { name: 'mysql', port: 13_306 } },
    { 'h.cfg': HAPROXY },
  ],
  [
    'a first member that is named like a job',
    { bootstrap: galera, ...three(galera) },
    { nodes: ['bootstrap', ...NAMES] },
  ],
  [
    'a client program without a port',
    { ...three(mongod), app: { image: 'app' } },
    { nodes: NAMES, client: { name: 'mongodb' } },
  ],
  [
    'two clusters',
    Object.fromEntries(
      ['n', 'far'].flatMap((site) =>
        [1, 2, 3].map((at) => [site + at, { ...galera, depends_on: at > 1 ? [`${site}1`] : [] }]),
      ),
    ),
    { groups: { mysql: { nodes: NAMES } }, clientServices: NAMES },
  ],
  [
    "Kafka's controllers",
    { quorum: kafka('controller'), ...three({ ...kafka('broker'), scale: 1 }) },
    {
      groups: {
        kafka: { nodes: NAMES, electedBy: 'controllers' },
        controllers: { nodes: ['quorum'] },
      },
    },
  ],
  [
    'etcd and an idle shell in the image of Spilo',
    {
      ...three({ image: 'spilo' }),
      dcs: { image: 'spilo', command: 'sh -c "exec etcd"' },
      box: { image: 'spilo', command: 'sleep infinity' },
    },
    { nodes: [...NAMES, 'dcs'], groups: { database: { nodes: NAMES, electedBy: 'dcs' } } },
  ],
  [
    'a NATS server without JetStream',
    {
      ...three({ image: 'nats', command: '-js' }),
      edge: { image: 'nats', command: '--routes nats://n1:6222' },
    },
    { groups: { nats: { nodes: NAMES } }, clientServices: NAMES },
  ],
])('init recognises %s', async (_, services, expected, files = {}) => {
  expect(await init(services, files)).toMatchObject(expected);
});

it('keeps the ports and the port check of a config that names no driver', async () => {
  const folder = project(three({ ...mongod, expose: [9000] }));
  const stack = { compose, groups: { main: { nodes: NAMES } } };
  expect(definitionOf(folder, stack)[CLUSTER].groups[0].status).toBeUndefined();
  const { ports, directories } = await load(folder, configOf(stack));
  expect([ports, directories, portName(9200)]).toEqual([{ 'port-9000': 9000 }, [], 'port-9200']);
});

it('gives a volume only to a data directory that has no mount', async () => {
  const n1 = { image: 'nats', command: '-js -sd /store/js' };
  const { disks, node } = await init({
    n1,
    n2: { ...n1, volumes: ['/store'] },
    n3: { ...n1, tmpfs: ['/store'] },
  });
  expect([disks.directories, node.directories]).toEqual([{ n1: ['/store/js'] }, ['/store/js']]);
});

it.each([
  [{ n9: ['/data'] }, 'unknown service n9'],
  [{ n1: ['data'] }, 'expected the absolute path of a data directory, got "data"'],
])('refuses the directories %j', async (directories, message) => {
  await expect(
    load(project(three(mongod)), configOf({ compose, disks: { directories } })),
  ).rejects.toThrow(message);
});

it('drops the privileges of a known server, unless systemd needs them', () => {
  const open = (service: object) =>
    openProject(join(project({ n1: { ...service, privileged: true } }), compose));
  expect(open(galera).notes.join()).toContain('privileged is ignored');
  expect(() => open({ ...galera, command: '/sbin/init' })).toThrow('it is privileged');
});

it('follows no link out of a mounted directory', () => {
  const n1 = { image: 'redis', command: 'redis-server /conf/a.conf', volumes: ['./conf:/conf'] };
  const folder = project({ n1 }, { 'conf/other': '' });
  symlinkSync(
    join(projectWith({ 'a.conf': `requirepass ${SECRET}` }), 'a.conf'),
    join(folder, 'conf/a.conf'),
  );
  expect(inferLogin(serverNamed('redis'), servicesIn(folder)).settings).toEqual({});
});

const REPLICA_SET = three({ image: 'mongo:7', command: '--replSet rs' });
const drafted = async (services: object) =>
  parse((await draftConfig(project(services), null)).text).systems.stack;

it.each([
  [
    'behind a proxy',
    { ...REPLICA_SET, api: { image: 'acme/api' }, front: { image: 'nginx', expose: [80] } },
  ],
  [
    'with copies beside a coordinator',
    { ...three({ image: 'zookeeper' }), api: { image: 'acme/api' }, copy: { image: 'acme/api' } },
  ],
])('keeps a program without ports as the application: %s', async (_, services) => {
  const { nodes, client } = await drafted(services);
  expect(nodes).toContain('api');
  expect(client).toBeUndefined();
});

it("takes MongoDB's weak settings from a connection string", async () => {
  const environment = { URL: 'mongodb://n1/a?w=0&readPreference=secondaryPreferred' };
  const { client } = await drafted({
    ...REPLICA_SET,
    worker: { image: 'acme/worker', environment },
  });
  expect(client).toMatchObject({ writeConcern: '1', readPreference: 'secondaryPreferred' });
});

it('considers the arbiter of any shard', async () => {
  const shard = (name) => ({ image: 'mongo:7', command: `mongod --shardsvr --replSet ${name}` });
  const router = { image: 'mongo:7', command: 'mongos --configdb c/config' };
  const services = {
    ...three(shard('a')),
    b1: shard('b'),
    b2: shard('b'),
    arbiter: shard('b'),
    router,
  };
  expect(await drafted(services)).toMatchObject({
    progress: 'all',
    client: { writeConcern: 'default' },
  });
});

it.each([
  ['http://n{1...3}/data{1...2}', '45s'],
  ['http://n{1...2}/data{1...2} http://n3/data{1...4}', undefined],
])('promises a failover of MinIO only with one pool: %s', async (drives, limit) => {
  const config = await drafted(three({ image: 'minio/minio', command: `server ${drives}` }));
  expect(config.failoverWithin).toBe(limit);
});

it("does not bootstrap Bitnami's Galera, whose command takes no arguments", async () => {
  const { client } = await drafted(three({ image: 'bitnami/mariadb-galera' }));
  expect(client).toEqual({ name: 'mysql', maintenance: true, isolation: 'repeatable-read' });
});
