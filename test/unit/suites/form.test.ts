// Clusters that nothing in their Compose file forms: the config that `init` writes, and the steps of
// the drivers.

import { writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { Db, MongoClient } from 'mongodb';
import mysql from 'mysql2';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { parse } from 'yaml';
import { DriverAccess } from '../../../src/clients/ready/driver-access.ts';
import { formCluster } from '../../../src/clients/ready/form-cluster.ts';
import { openProject } from '../../../src/config/compose/open-project.ts';
import { viewOf } from '../../../src/config/compose/recognize/service-view.ts';
import { draftConfig } from '../../../src/config/draft-config.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { serverNamed } from '../../../src/registry/servers.ts';
import { form as formMysql } from '../../../suites/mariadb/form.ts';
import { configOf, firstKeyIn, form as formMongo } from '../../../suites/mongodb/form.ts';
import { form as formRedis, slotsOf } from '../../../suites/redis/form.ts';
import { projectWith } from '../../support/project-files.ts';
import { createVirtualClock } from '../../support/virtual-clock.ts';

const { signal } = new AbortController();
const copies = (count: number, service: object) =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`n${index + 1}`, service]));
const project = (services: object, files = {}) =>
  projectWith({ 'compose.yaml': JSON.stringify({ name: 'stack', services }), ...files });

async function load(folder: string, text: string) {
  writeFileSync(join(folder, 'ordeal.yaml'), text);
  return (await loadConfig(join(folder, 'ordeal.yaml'))).systems.get('stack');
}

async function init(services: object, files = {}) {
  const folder = project(services, files);
  const { text, notes } = await draftConfig(folder, null);
  const { formation } = await load(folder, text);
  return { ...parse(text).systems.stack, notes: notes.join('\n'), formed: formation?.nodes };
}

const mongo = (flags = '--replSet shop') => ({ image: 'mongo:7', command: flags });
const redis = { image: 'redis:7', command: '--cluster-enabled yes' };
const sql = (flags: string) => ({ image: 'mysql:8.4', command: flags });
const inGroup = (id: number) => sql(`--server-id=${id} --group-replication-group-name=5c0ffee0`);
const SHARDED = {
  ...copies(3, mongo('--shardsvr --replSet east')),
  meta: mongo('--configsvr --replSet meta'),
  front: mongo('mongos --configdb meta/meta:27019'),
};
const INITIATE = { 'init.js': 'rs.initiate()' };
const mounting = (target: string) => ({ ...mongo(), volumes: [`./init.js:${target}`] });

afterEach(() => vi.restoreAllMocks());

describe('init', () => {
  it.each([
    ['a replica set', copies(3, mongo()), { form: 'replica-sets' }],
    ['a set whose script is only mounted', copies(3, mounting('/scripts/init.js')), {}],
    [
      'a key file without a user',
      copies(3, mongo('--replSet a --keyFile /k')),
      { user: 'ordeal-admin' },
    ],
    ['shards', SHARDED, { form: 'replica-sets' }],
    ['three Redis servers', copies(3, redis), { form: 'cluster', formReplicas: 0 }],
    ['six Redis servers', copies(6, redis), { form: 'cluster', formReplicas: 1 }],
    ['a group', { a: inGroup(1), b: inGroup(2), c: inGroup(3) }, { form: 'group-replication' }],
    [
      'a replica',
      { copy: sql('--server-id=2 --read-only'), ledger: sql('--server-id=1') },
      { form: 'replicas', formPrimary: 'ledger' },
    ],
  ])('forms %s', async (_, services, client) => {
    const drafted = await init(services, INITIATE);
    expect(drafted.client).toMatchObject(client);
    expect(drafted.notes).toContain('Nothing in the Compose file');
    expect(drafted.formed).toEqual(Object.keys(services));
  });

  it.each([
    [
      'a health check',
      { n1: { ...mongo(), healthcheck: { test: 'mongosh --eval "rs.initiate()"' } } },
    ],
    ['a first start', { n1: mounting('/docker-entrypoint-initdb.d/init.js') }],
    ["a job's script", { job: { ...mounting('/init.js'), command: 'mongosh n1 /init.js' } }],
    ['a script that cannot be read', { setup: { image: 'tools', command: 'sh /form.sh' } }],
    ['a job with any name', { rs: { image: 'python', command: 'python /mk.py' } }],
    ['a loop over files', { rs: mongo('sh -c "for f in /scripts/*; do mongosh n1 $$f; done"') }],
    ['an unknown image', { 'rs-init': { image: 'acme/rs-init' } }],
  ])('leaves a replica set to %s', async (_, services) => {
    const { client, formed } = await init({ ...copies(3, mongo()), ...services }, INITIATE);
    expect([client.name, client.form, formed]).toEqual(['mongodb', undefined, undefined]);
  });

  it.each([
    [{ ...copies(3, redis), job: { ...redis, command: 'redis-cli --cluster create n1:6379' } }],
    [{ a: inGroup(1), b: inGroup(2), job: sql('mysql -e "START GROUP_REPLICATION"') }],
    [{ master1: sql('--server-id=1'), master2: sql('--server-id=2') }],
    [copies(2, sql('--log-bin'))],
    [{ orders: sql('--server-id=1'), users: sql('--server-id=2') }],
  ])('does not form project %#', async (services) => {
    expect((await init(services)).client).not.toHaveProperty('form');
  });

  it.each([
    ['', true],
    ['--wsrep-new-cluster', false],
    ['--wsrep-cluster-address=gcomm://', false],
  ])('with "%s" on one node, says that nothing bootstraps Galera: %s', async (flag, isSaid) => {
    const command = '--wsrep-on=ON --wsrep-cluster-address=gcomm://n1,n2,n3';
    const first = { image: 'mariadb', command: `${command} ${flag}` };
    const { notes } = await init({ ...copies(3, { image: 'mariadb', command }), n1: first });
    expect(notes.includes('bootstraps Galera')).toBe(isSaid);
  });

  it.each([
    [copies(3, { ...redis, command: `${redis.command} --cluster-announce-ip 192.168.1.5` })],
    [
      {
        ...copies(3, mongo()),
        job: mongo(`mongosh --eval "rs.initiate({ members: [{ host: 'localhost:27018' }] })"`),
      },
    ],
  ])('explains the unreachable address in project %#', async (services) => {
    expect((await init(services)).notes).toMatch(/cannot reach each other.*host.docker.internal/);
  });
});

it('never forms an attached cluster', async () => {
  const stack = {
    attach: { nodes: { n1: '127.0.0.1' }, ports: [1] },
    client: { name: 'mongodb', form: 'replica-sets' },
  };
  await expect(load(projectWith({}), JSON.stringify({ systems: { stack } }))).rejects.toThrow(
    'Ordeal never forms an attached cluster',
  );
});

describe('the steps', () => {
  function perform(form: () => Promise<object>) {
    const clock = createVirtualClock();
    const access = new DriverAccess(serverNamed('redis'), async () => ({ form }), {}, {});
    const links = { nodes: [], options: {}, addresses: {}, members: [] };
    return clock.runUntilSettled(formCluster(access, links, signal, clock));
  }

  it('are planned once, and each is repeated until it succeeds', async () => {
    const first = vi.fn().mockRejectedValueOnce(new Error('not yet')).mockResolvedValue(null);
    const second = vi.fn().mockResolvedValue(null);
    const form = vi.fn(async () => ({ steps: [{ run: first }, { run: second }] }));
    await perform(form);
    expect([form, first, second].map(({ mock }) => mock.calls.length)).toEqual([1, 2, 1]);
  });

  it("end with the server's error", async () => {
    const steps = [
      { summary: 'add the shard east', run: () => Promise.reject(new Error('no route')) },
    ];
    await expect(perform(async () => ({ steps }))).rejects.toThrow(
      'form: could not add the shard east: no route',
    );
  });
});

function linksOf(services: object, options = {}, port = 1) {
  const all = [...openProject(join(project(services), 'compose.yaml')).services.values()];
  const members = all.map((each) => ({
    ...{ node: each.name, service: viewOf(each), port: 7000 },
    ...{ isProxy: each.name === 'front', isWitness: false, isVoter: true },
  }));
  const address = (_: string, node: string) => ({ host: port === 1 ? node : '127.0.0.1', port });
  return { members, options: { session: {}, ...options }, address, host: () => '198.18.0.10' };
}
const summariesOf = ({ steps }) => steps.map(({ summary }) => summary);

describe('MongoDB', () => {
  function replyWith(hello: object) {
    vi.spyOn(MongoClient.prototype, 'connect').mockImplementation(async function () {
      return this;
    });
    vi.spyOn(Db.prototype, 'command')
      .mockResolvedValue({ isreplicaset: true })
      .mockResolvedValueOnce(hello);
  }

  it('initiates each set, and then adds the shards', async () => {
    replyWith({ isreplicaset: true });
    expect(summariesOf(await formMongo(linksOf(SHARDED), signal))).toEqual([
      'initiate the replica set east',
      'initiate the replica set meta',
      'add the shard east',
    ]);
  });

  it('does nothing if one member has a configuration', async () => {
    replyWith({ setName: 'east' });
    expect(await formMongo(linksOf(SHARDED), signal)).toEqual({ steps: [] });
  });

  it('applies the witnesses and voters of the config', () => {
    const [a, b, c] = linksOf(copies(3, mongo())).members;
    expect(configOf('shop', [a, { ...b, isWitness: true }, { ...c, isVoter: false }])).toEqual({
      _id: 'shop',
      members: [
        { _id: 0, host: 'n1:7000' },
        { _id: 1, host: 'n2:7000', arbiterOnly: true },
        { _id: 2, host: 'n3:7000', votes: 0, priority: 0 },
      ],
    });
  });

  it.each(['ab+/\n cd==\n', '- ab+/cd==\n- second\n'])('reads the key in %j', (text) => {
    expect(firstKeyIn(text)).toBe('ab+/cd==');
  });
});

describe('Redis', () => {
  const SELF = 'a :7000@17000 myself,master - 0 0 0 connected';
  function formWith(nodes: string, options: object) {
    vi.spyOn(Redis.prototype, 'connect').mockResolvedValue();
    vi.spyOn(Redis.prototype, 'info').mockResolvedValue('cluster_enabled:1');
    vi.spyOn(Redis.prototype, 'cluster').mockResolvedValue(SELF).mockResolvedValueOnce(nodes);
    return formRedis(linksOf(copies(6, redis), options), signal);
  }

  it.each([
    [0, 6],
    [1, 3],
    [2, 2],
  ])('with %i replicas, creates %i shards', async (formReplicas, shards) => {
    const summaries = summariesOf(await formWith(SELF, { formReplicas }));
    expect(summaries.filter((text) => text.startsWith('assign'))).toHaveLength(shards);
    expect(summaries.filter((text) => text.endsWith('a replica'))).toHaveLength(6 - shards);
    const slots = Array.from({ length: shards }, (_, shard) => slotsOf(shard, shards)).flat();
    expect(slots).toEqual([...Array(16_384).keys()]);
  });

  it.each([`${SELF} 0-100`, `${SELF}\nb 10.0.0.2:7000@17000 master - 0 0 0 connected`])(
    'does nothing if one member has slots or peers (%#)',
    async (nodes) => {
      expect(await formWith(nodes, {})).toEqual({ steps: [] });
    },
  );
});

describe('MySQL', () => {
  async function formWith(options: object, variables: object, replies: object = {}) {
    const server = createServer((socket) => socket.on('error', () => undefined));
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => void server.close());
    let servers = 0;
    vi.spyOn(mysql, 'createConnection').mockImplementation(({ stream }) => {
      stream.on('error', () => undefined);
      const all = { server_id: ++servers, log_bin: 'ON', ...variables };
      const rows = Object.entries(all).map(([Variable_name, Value]) => ({ Variable_name, Value }));
      const answers = Object.entries({ VARIABLES: rows, ...replies });
      const query = async (text: string) => [
        answers.find(([word]) => text.includes(word))?.[1] ?? [],
      ];
      return {
        config: {},
        on: vi.fn(),
        end: vi.fn(),
        promise: () => ({ connect: async () => null, query }),
      };
    });
    return formMysql(linksOf(copies(2, sql('')), options, server.address().port), signal);
  }
  const [replicas, group] = [{ form: 'replicas' }, { form: 'group-replication' }];
  const named = { group_replication_group_name: '5C0FFEE0' };

  it('makes the others replicas of formPrimary', async () => {
    expect(summariesOf(await formWith({ ...replicas, formPrimary: 'n2' }, {}))).toEqual([
      'reset the binary log of n2',
      'make n1 a replica of n2',
    ]);
  });

  it('starts a new group', async () => {
    expect(summariesOf(await formWith(group, named))).toContain('start Group Replication');
  });

  it.each([
    [
      'a replica that has stopped',
      replicas,
      {},
      { 'REPLICA STATUS': [{ Replica_IO_Running: 'No' }] },
    ],
    ['a group that has stopped', group, named, { gtid_executed: [{ gtids: '5c0ffee0:1-9' }] }],
  ])('does not restart %s', async (_, options, variables, replies) => {
    expect(await formWith(options, variables, replies)).toEqual({ steps: [] });
  });

  it.each([
    [replicas, { server_id: 1 }, 'n1 and n2 have the same server_id'],
    [replicas, { log_bin: 'OFF' }, 'the primary n1 has no binary log'],
    [{ ...replicas, formPrimary: 'n9' }, {}, 'formPrimary: expected one of n1, n2, got "n9"'],
  ])('reports mistake %#', async (options, variables, message) => {
    expect(await formWith(options, variables)).toMatchObject({ problem: { message } });
  });
});
