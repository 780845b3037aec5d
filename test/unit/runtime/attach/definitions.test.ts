// The digests of the objects that a deploy command has created.

import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { Secrets } from '../../../../src/base/secrets/secrets.ts';
import { definitionsOf } from '../../../../src/runtime/attach/kubernetes/namespace/definitions.ts';

const RESOURCES =
  'pods\nendpoints\nleases.coordination.k8s.io\nnetworkpolicies.networking.k8s.io\n';

const base64 = (text) => Buffer.from(text).toString('base64');
const object = (kind, name, fields = {}, metadata = {}) => ({
  ...{ kind, metadata: { name, ...metadata } },
  ...fields,
});
const ownedBy = (kind, name) => ({ ownerReferences: [{ kind, name }] });
const event = (name, kind = 'Job', message = '') =>
  object('Event', name, { involvedObject: { kind, name }, message });
const writtenBy = (manager, fieldsV1 = {}, operation = 'Update') => ({
  managedFields: [{ manager, fieldsV1, operation }],
});
const namesOf = (entries) => entries.map((entry) => entry.split('=')[0]);

function secret(name, values, type = 'Opaque') {
  const data = Object.fromEntries(Object.entries(values).map(([key, text]) => [key, base64(text)]));
  return object('Secret', name, { type, data }, { labels: { name: 'db' } });
}

function releaseSecret(release) {
  const values = { release: gzipSync(JSON.stringify(release)).toString('base64') };
  return secret('sh.helm.release.v1.db.v1', values, 'helm.sh/release.v1');
}

function definitions(
  basic,
  { others = [], failure = null, name = 'ordeal-a', password = '' } = {},
) {
  const call = async ([verb, resources]) => {
    if (verb === 'api-resources') return { stdout: RESOURCES, failure: null };
    expect(resources).toBe('endpoints,networkpolicies.networking.k8s.io');
    return { stdout: JSON.stringify({ items: others }), failure };
  };
  const secrets = new Secrets({ values: [password].filter(Boolean), names: [] });
  return definitionsOf({ name, kubectl: { list: async () => basic, call } }, [], secrets);
}

/** `name` also stands for every value that Kubernetes or a chart generates. */
function deployed(name, password, sync = 'on') {
  const spec = { containers: [{ args: [`--peers=db.${name}.svc`, `--sync=${sync}`] }] };
  const random = name.at(-1);
  const annotations = {
    'checksum/secret': random.repeat(8),
    config: random.repeat(64),
    rollme: random,
  };
  const template = {
    metadata: {
      annotations,
      labels: { 'controller-uid': `${random.repeat(8)}-0000-0000-0000-000000000000` },
    },
    spec,
  };
  const hook = (hookName, events) => ({
    events,
    manifest: `apiVersion: v1\nkind: Job\nmetadata: { name: ${hookName} }\nspec: { sync: '${sync}' }`,
  });
  const file = { name: 'templates/hook.yaml', modtime: random, data: base64(`sync ${sync}`) };
  const release = {
    manifest: `---\n---\napiVersion: v1\nkind: PriorityClass\nmetadata: { name: ${name} }\nvalue: '${sync}'\n---
apiVersion: v1\nkind: Secret\nmetadata: { name: gone }\nstringData: { password: ${password}-5, sync: '${sync}' }`,
    hooks: [hook('migrate', ['post-install']), hook(`test-${random}`, ['test'])],
    config: { sync, auth: { password: `${password}-3` }, url: `db://${password}` },
    chart: { templates: [file], files: null },
  };
  const written = { 'f:metadata': { 'f:annotations': { 'f:sync': {} } } };
  const operated = {
    annotations: { sync, leader: random },
    managedFields: [{ manager: 'kubectl-create', fieldsV1: written }, { manager: 'operator' }],
  };
  const certificate = `-----BEGIN CERTIFICATE-----\n${base64(name)}\n-----END CERTIFICATE-----`;
  const status = { containerStatuses: [{ name: 'migrate', imageID: 'sha256:1' }] };
  const controlled = { ownerReferences: [{ kind: 'Job', name: 'migrate', controller: true }] };
  const imageID = `${random}.example.com/proxy@sha256:${sync}`;
  const basic = [
    object('ConfigMap', 'db', { data: { config: `sync ${sync}; password ${password}` } }),
    object('ConfigMap', 'leader', {}, { annotations: { holder: random }, ...writtenBy('Patroni') }),
    object('ConfigMap', 'ca', { data: { 'ca.crt': certificate } }),
    object(
      'ConfigMap',
      'declared',
      {},
      { annotations: { sync }, ...writtenBy('ci', written, 'Apply') },
    ),
    object('Secret', 'annotated', {}, { annotations: { 'vault.hashicorp.com/sync': sync } }),
    object('ConfigMap', 'kube-root-ca.crt', { data: { 'ca.crt': random } }),
    object('Job', 'init', { spec: { selector: { uid: random }, template } }),
    object('Job', `backup-${random.charCodeAt(0)}`, {}, ownedBy('CronJob', 'backup')),
    ...(random === 'a'
      ? [
          object('Job', 'migrate', { spec: { ttlSecondsAfterFinished: 5 } }),
          object('Pod', 'migrate-a', { status }, controlled),
        ]
      : []),
    event('migrate', 'Job', 'Created pod: migrate-a'),
    event('migrate-a', 'Pod'),
    event('backup', 'CronJob', 'Created job backup-1'),
    event('backup-1'),
    event('client', 'Pod'),
    object('Pod', 'client', { spec: random }, { labels: { 'dev.ordeal/role': 'client' } }),
    object('ReplicaSet', `db-${random}`, {}, ownedBy('Deployment', 'db')),
    object(
      'Pod',
      `db-${random}`,
      { status: { containerStatuses: [{ name: 'proxy', imageID }] } },
      ownedBy('ReplicaSet', `db-${random}`),
    ),
    object('Pod', 'bare', {
      spec: { ...spec, nodeName: random, volumes: [{ name: `kube-api-access-${random}` }] },
      status: { podIP: random },
    }),
    object('Service', 'db', {
      spec: { clusterIP: random, selector: { sync }, ports: [{ port: 1, nodePort: random }] },
    }),
    secret('db', {
      'secret.conf': `requirepass ${password}-4\nsync ${sync}\npeer ${name}`,
      'secret.env': `SYNC=${sync}`,
      credentials: `db://app:${password}-2@db?sync=${sync}`,
      'token-refresh': sync,
      'ca.pem': certificate,
      'db-password': password,
      'app-password': `{ ${name}`,
    }),
    secret('tls', { 'tls.key': random }, 'kubernetes.io/tls'),
    releaseSecret(release),
  ];
  const others = [
    object('Deployment', 'db', { spec: { replicas: 3, template } }),
    object('Endpoints', 'outside', { subsets: [sync] }, writtenBy('helm', { 'f:subsets': {} })),
    object('Endpoints', 'primary', { subsets: [random] }, writtenBy('helm')),
    object('Endpoints', random, {}, writtenBy('kube-controller-manager')),
    object('NetworkPolicy', 'db', { spec: { podSelector: { matchLabels: { sync } } } }),
    object('Database', 'db', { status: { leader: random } }, operated),
    object('PersistentVolumeClaim', 'data', { spec: { volumeName: random } }),
    object('EndpointSlice', `db-${random}`, {}, ownedBy('Service', 'db')),
  ];
  return definitions(basic, { others, name, password });
}

it('are the same in another namespace with another password', async () => {
  const first = await deployed('ordeal-a', 'first-password');
  expect(first).toContain('Secret db/db-password=credential');
  expect(first.join()).not.toContain('=unread');
  expect(await deployed('ordeal-b', 'second-password')).toEqual(first);
});

it('differ wherever a setting has changed', async () => {
  const [on, off] = await Promise.all(
    ['on', 'off'].map((sync) => deployed('ordeal-a', 'a-password', sync)),
  );
  expect(namesOf(on.filter((entry) => !off.includes(entry)))).toEqual([
    ...[
      'ConfigMap db',
      'ConfigMap declared',
      'Secret annotated',
      'Job init',
      'Pod bare',
      'Service db',
      'Deployment db',
    ],
    ...[
      'Endpoints outside',
      'NetworkPolicy db',
      'Database db',
      'PriorityClass NAMESPACE',
      'Job migrate',
    ],
    ...['secret.conf', 'secret.env', 'credentials', 'token-refresh'].map(
      (key) => `Secret db/${key}`,
    ),
    'Secret gone/sync',
    ...['chart of the Helm release db', 'values of the Helm release db'],
    'image of the container proxy',
  ]);
});

it.each([
  ['Job init', [event('init')], null],
  ['Helm release db', [releaseSecret('another format')], null],
  ['Pod init', [event('init', 'Pod')], null],
  ['networkpolicies', [], 'User "ci" cannot list resource "networkpolicies" in API group'],
  ['objects of other kinds', [], 'the server is unable to handle the request'],
])('mark %s if it cannot be read', async (name, basic, failure) => {
  const entries = await definitions(basic, { others: [object('Role', 'db')], failure });
  expect(entries).toEqual([expect.stringMatching(/^Role db=/), `${name}=unread`]);
});

it('mark what a controller has written', async () => {
  const entries = await definitions([
    object('ConfigMap', 'config', { data: {} }, writtenBy('kubectl-create')),
    object('ConfigMap', 'leader', { data: {} }, writtenBy('db-operator')),
    object(
      'Service',
      'primary',
      {},
      { ...ownedBy('Database', 'db'), ...writtenBy('o', {}, 'Apply') },
    ),
  ]);
  const marked = entries.filter((entry) => entry.includes('=~'));
  expect(namesOf(marked)).toEqual(['ConfigMap leader', 'Service primary']);
});
