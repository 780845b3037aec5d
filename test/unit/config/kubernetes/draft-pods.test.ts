// The config that `init` drafts from the objects of a namespace.

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { draftPods } from '../../../../src/config/kubernetes/draft-pods.ts';
import { loadConfig } from '../../../../src/config/load-config.ts';
import { deployedNamespace, NAMESPACE } from '../../../support/deployed-namespace.ts';
import { projectWith } from '../../../support/project-files.ts';

const DATA = { name: 'data', mountPath: '/data' };
const ports = (...numbers) => numbers.map((containerPort) => ({ containerPort }));
const fromSecret = (name, secret, key) => ({
  name,
  valueFrom: { secretKeyRef: { name: secret, key } },
});
const secret = (name, stringData) => ({ kind: 'Secret', metadata: { name }, stringData });
const configMap = (name, data) => ({ kind: 'ConfigMap', metadata: { name }, data });
const service = (name, selector, port) => ({
  kind: 'Service',
  metadata: { name },
  spec: { selector, ports: [{ port }] },
});

function workload(
  name,
  containers,
  {
    labels = { app: name },
    volumes = [],
    kind = 'StatefulSet',
    ...spec
  }: Record<string, unknown> = {},
) {
  return {
    ...{ kind, metadata: { name } },
    spec: {
      ...{ replicas: 3, podManagementPolicy: 'Parallel', selector: { matchLabels: labels } },
      template: {
        metadata: { labels },
        spec: {
          volumes,
          containers: containers.map((each) => ({ name: 'main', volumeMounts: [DATA], ...each })),
        },
      },
      volumeClaimTemplates: kind === 'StatefulSet' ? [{ metadata: { name: 'data' } }] : [],
      ...spec,
    },
  };
}

async function drafted(objects, request = {}) {
  const draft = await draftPods(deployedNamespace(objects), {
    ...{ system: 'db', context: 'lab', deploy: 'true', hostPID: true },
    ...{ agentImage: null, startWithin: null, askPort: async () => 8080, ...request },
  });
  await loadConfig(join(projectWith({ 'ordeal.yaml': draft.text }), 'ordeal.yaml'));
  return { ...draft, notes: draft.notes?.join('\n'), config: parse(draft.text).systems.db };
}

const ETCD = { image: 'etcd:3.5', ports: ports(2380, 2379) };
const patroni = (settings) => [
  configMap('files', {
    'patroni.yml': `restapi: {}\n${settings}\nsuperuser: { username: boss, password: in-the-open }`,
  }),
  workload(
    'pg',
    [
      {
        image: 'patroni',
        args: ['/config/patroni.yml'],
        volumeMounts: [DATA, { name: 'files', mountPath: '/config' }],
      },
    ],
    { volumes: [{ name: 'files', configMap: { name: 'files' } }] },
  ),
];

describe('the nodes', () => {
  it('get the draft of their server, without the settings that pods cannot use', async () => {
    const { config, notes, text } = await drafted(patroni(''));
    expect(config).toMatchObject({
      kubernetes: { selector: 'app=pg', count: 3, ports: [5432] },
      client: { name: 'postgresql', standbys: 2 },
      automaticFailover: true,
    });
    expect(config.disks).toEqual({ forgotten: 'minority' });
    expect(`${text}${notes}`).not.toMatch(/startWithin|Compose/);
    expect(notes).toContain('`synchronous_mode`');
    expect((await drafted(patroni('synchronous_mode: true'))).notes).not.toContain('lost-write');
  });

  it('of etcd cannot return empty, and serve clients on the first port', async () => {
    const { config } = await drafted([workload('kv', [ETCD])]);
    expect([config.disks, config.kubernetes.ports]).toEqual([undefined, [2379]]);
  });

  it('of Galera get no bootstrap, which a config for pods refuses', async () => {
    const args = ['--wsrep-on=ON', '--wsrep-cluster-address=gcomm://db-0,db-1,db-2'];
    const { config, notes } = await drafted([workload('db', [{ image: 'mariadb', args }])]);
    expect([config.topology, config.client.bootstrap]).toEqual(['leaderless', undefined]);
    expect(notes).toContain('cannot bootstrap pods');
  });

  it('get a note if no single name selects the container of their server', async () => {
    const sidecar = { name: 'metrics', image: 'postgres-exporter' };
    const part = (name) =>
      workload(name, [sidecar, { name, image: 'postgres', ports: ports(5432) }]);
    const { notes } = await drafted([part('primary'), part('standby')]);
    expect(notes).toContain('not the default container');
  });

  it.each(['zookeeper', 'rabbitmq'])('of %s keep the timeouts of their start', async (image) => {
    const { config } = await drafted([workload('db', [{ image }])]);
    expect([config.client.name, config.failureDetectors]).toEqual([image, undefined]);
  });

  it('are the database, and not the store that elects its leader', async () => {
    const { config, notes } = await drafted([workload('dcs', [ETCD]), ...patroni('')]);
    expect(config.kubernetes.selector).toBe('app=pg');
    expect(notes).toContain('the StatefulSet dcs are not nodes');
  });

  it('run in the container with the server’s port, whatever its sidecars mount', async () => {
    const volumeMounts = [DATA, { name: 'files', mountPath: '/etc/redis' }];
    const { config } = await drafted([
      configMap('files', {
        'sentinel.conf': 'port 26379',
        'start.sh': 'cat sentinel.conf\nexec redis-server',
      }),
      workload(
        'cache',
        [
          { name: 'metrics', image: 'redis-exporter', ports: ports(9121) },
          {
            name: 'sentinel',
            image: 'redis',
            command: ['redis-sentinel', '/s.conf'],
            ports: ports(26_379),
          },
          {
            name: 'redis',
            image: 'redis',
            command: ['sh', '/etc/redis/start.sh'],
            ports: ports(6379),
            volumeMounts,
          },
        ],
        { volumes: [{ name: 'files', configMap: { name: 'files' } }] },
      ),
    ]);
    expect(config.kubernetes).toMatchObject({ container: 'redis', ports: [6379] });
    expect([config.automaticFailover, config.failureDetectors]).toEqual([true, undefined]);
  });

  it('span several StatefulSets, and exclude other pods with their labels', async () => {
    const part = (name, container, more = {}) =>
      workload(name, [container], { labels: { app: 'db', part: name, ns: NAMESPACE }, ...more });
    const { config, text } = await drafted([
      part('primary', { image: 'postgres' }, { replicas: 1 }),
      part('standby', { image: 'postgres' }, { replicas: 2 }),
      part('pool', { image: 'pgbouncer' }, { kind: 'Deployment' }),
      service('db-0', { 'statefulset.kubernetes.io/pod-name': 'primary-0' }, 5432),
      service('db-rw', { part: 'primary' }, 5432),
    ]);
    expect(config.kubernetes).toMatchObject({
      selector: 'app=db,part in (primary,standby)',
      count: 3,
    });
    expect(text).toContain('# service: db-rw\n');
  });

  it('of an operator are selected without their roles', async () => {
    const pod = (role, index) => ({
      kind: 'Pod',
      metadata: {
        ...{ name: `db-${index}`, ownerReferences: [{ kind: 'Cluster', name: 'db' }] },
        labels: { role, instance: `db-${index}`, cluster: 'db' },
      },
      spec: { containers: [{ name: 'postgres', image: 'postgresql' }] },
    });
    const { config, notes } = await drafted(['primary', 'replica', 'replica'].map(pod));
    expect(config.kubernetes.selector).toBe('cluster=db');
    expect(config.automaticFailover).toBe(true);
    expect(notes).toContain('experimental');
  });

  it('of an unknown server get the guidance for a client', async () => {
    const { config, text, hasClient } = await drafted([
      workload('web', [{ image: 'nginx' }], { kind: 'Deployment', replicas: 5 }),
      workload('store', [{ image: 'acme/store', ports: ports(7000, 9000) }]),
      service('store', { app: 'store' }, 9000),
    ]);
    expect(config.kubernetes).toMatchObject({ selector: 'app=store', ports: [9000, 7000] });
    expect(hasClient).toBe(false);
    expect(text).toContain('Define a client here');
  });

  it.each([
    [{ volumeClaimTemplates: [] }, {}, 'no volume claim'],
    [{ podManagementPolicy: 'OrderedReady' }, {}, 'some scenarios cannot be reached'],
    [{ kind: 'Deployment' }, {}, 'replaced at once'],
    [{ replicas: 1 }, {}, 'has one pod'],
    [{}, { hostPID: false }, 'crashes and pauses are a gap'],
  ])('with %j and %j get a note', async (spec, request, note) => {
    expect((await drafted([workload('kv', [ETCD], spec)], request)).notes).toContain(note);
  });
});

describe('the login', () => {
  const VALUE = 'Zq81mmPx7w';
  const REFERENCE = { secret: 'login', key: 'REDIS_PASSWORD' };
  const mounted = { volumeMounts: [{ name: 'login', mountPath: '/run/login/' }] };
  const volumes = [
    {
      name: 'login',
      projected: {
        sources: [{ secret: { name: 'login', items: [{ key: REFERENCE.key, path: 'pw' }] } }],
      },
    },
    { name: 'files', configMap: { name: 'files' } },
  ];
  const files = configMap('files', {
    'redis.conf': 'requirepass replace-me',
    'start.sh': 'sed -i "s/replace-me/$AUTH/" redis.conf\nexec redis-server redis.conf',
  });

  it.each([
    ['a variable', { env: [fromSecret('REDIS_PASSWORD', 'login', REFERENCE.key)] }],
    ['envFrom', { envFrom: [{ secretRef: { name: 'login' } }] }],
    [
      'an argument',
      { args: ['--requirepass', '$(P)'], env: [fromSecret('P', 'login', REFERENCE.key)] },
    ],
    ['a file', { ...mounted, env: [{ name: 'REDIS_PASSWORD_FILE', value: '/run/login/pw' }] }],
    [
      'a start script',
      {
        command: ['sh', '/files/start.sh'],
        env: [fromSecret('AUTH', 'login', REFERENCE.key)],
        volumeMounts: [{ name: 'files', mountPath: '/files' }],
      },
    ],
  ])('refers to the Secret behind %s', async (_, container) => {
    const { config, text, notes } = await drafted([
      ...[
        secret('another', { password: VALUE }),
        secret('login', { [REFERENCE.key]: VALUE }),
        files,
      ],
      workload('cache', [{ image: 'redis', ...container }], { volumes }),
    ]);
    expect(config.client.password).toEqual(REFERENCE);
    expect(`${text}${notes}`).not.toContain(VALUE);
  });

  it('is never copied from a config file in a Secret', async () => {
    const volumeMounts = [{ name: 'conf', mountPath: '/etc/nats.conf', subPath: 'conf' }];
    const { text, notes } = await drafted([
      secret('conf', { conf: `authorization { user: app, password: "${VALUE}" }` }),
      workload('bus', [{ image: 'nats', args: ['-c', '/etc/nats.conf'], volumeMounts }], {
        volumes: [{ name: 'conf', secret: { secretName: 'conf' } }],
      }),
    ]);
    expect(`${text}${notes}`).not.toContain(VALUE);
    expect(notes).toContain('a config cannot refer to it');
  });

  it.each([
    ['a Secret that is named after its namespace', `${NAMESPACE}-login`, '$(P)'],
    ['a Secret and other text', 'login', 'app-$(P)'],
  ])('is never copied from %s', async (_, name, password) => {
    const container = { args: ['--requirepass', password], env: [fromSecret('P', name, 'pw')] };
    const { text, notes } = await drafted([
      secret(name, { pw: VALUE }),
      workload('cache', [{ image: 'redis', ...container }]),
    ]);
    expect(`${text}${notes}`).not.toContain(VALUE);
    expect(notes).toContain('a config cannot refer to it');
  });

  it('refers to an access key', async () => {
    const env = [
      fromSecret('MINIO_ROOT_USER', 's3', 'accesskey'),
      fromSecret('MINIO_ROOT_PASSWORD', 's3', 'secretkey'),
    ];
    const { config } = await drafted([
      secret('s3', { accesskey: 'AK1234567', secretkey: VALUE }),
      workload('s3', [{ image: 'minio', args: ['server', '/data'], env }], { replicas: 1 }),
    ]);
    expect(config.client.user).toEqual({ secret: 's3', key: 'accesskey' });
  });

  it('gets a note if the server drops a newline of the Secret', async () => {
    const env = [{ name: 'REDIS_PASSWORD_FILE', value: '/run/login/pw' }];
    const { notes } = await drafted([
      secret('login', { [REFERENCE.key]: `${VALUE}\n` }),
      workload('cache', [{ image: 'redis', ...mounted, env }], { volumes }),
    ]);
    expect(notes).toContain('has white space around it');
  });

  it('is copied from a ConfigMap, with a note', async () => {
    const { config, notes } = await drafted(patroni(''));
    expect(config.client).toMatchObject({ user: 'boss', password: 'in-the-open' });
    expect(notes).toContain('is in no Secret');
  });
});
