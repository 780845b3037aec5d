// Fresh namespaces, with a kubectl that never contacts a cluster.

import { Ajv } from 'ajv';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import testSchema from '../../../../schemas/test.schema.json' with { type: 'json' };
import { Secrets } from '../../../../src/base/secrets/secrets.ts';
import { ownClaimsOf } from '../../../../src/runtime/attach/kubernetes/namespace/claims.ts';
import { cleanNamespaces } from '../../../../src/runtime/attach/kubernetes/namespace/clean-namespaces.ts';
import { serviceTargets } from '../../../../src/runtime/attach/kubernetes/namespace/client-pod.ts';
import { runDeployCommand } from '../../../../src/runtime/attach/kubernetes/namespace/deploy-command.ts';
import { journalledNamespaces } from '../../../../src/runtime/attach/kubernetes/namespace/journal.ts';
import { OwnNamespace } from '../../../../src/runtime/attach/kubernetes/namespace/own-namespace.ts';
import { readSecrets, secretValue } from '../../../../src/runtime/attach/kubernetes/pod-secrets.ts';
import { createAttachRuntime } from '../../../../src/runtime/attach/runtime.ts';
import { fakeKubectl } from '../../../support/fake-kubectl.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

let kubectl: ReturnType<typeof fakeKubectl>;
beforeEach(() => {
  kubectl = fakeKubectl();
  vi.stubEnv('PATH', kubectl.path);
  vi.stubEnv('XDG_STATE_HOME', temporaryFolder('state'));
});
afterEach(() => void vi.unstubAllEnvs());

const journal = () => journalledNamespaces(() => undefined);
const changes = () => kubectl.calls().filter((call) => /^(patch|delete|rollout)/.test(call));

async function create({ uid = 'the-uid', hasLabel = true } = {}) {
  const namespace = await OwnNamespace.create('lab', 'run');
  const { labels } = kubectl.created()[0].metadata;
  kubectl.reply('get namespace', { metadata: { uid, labels: hasLabel ? labels : {} } });
  return namespace;
}

it.each([[{ uid: 'other' }], [{ hasLabel: false }]])(
  'never changes a namespace of the same name with %j',
  async (found) => {
    const namespace = await create(found);
    for (const change of ['hold', 'deleteClaims', 'rollOut', 'create'])
      await expect(namespace[change](['x'], {})).rejects.toThrow('no longer the one that Ordeal');
    expect(await namespace.remove()).toEqual([]);
    expect([changes(), kubectl.created().length, journal()]).toEqual([[], 1, []]);
  },
);

it('removes its own finalizers, and no others, with the namespace', async () => {
  const namespace = await create();
  const pod = (name, finalizer) => ({ metadata: { name, finalizers: [finalizer] } });
  kubectl.reply('get pods', { items: [pod('a', 'dev.ordeal/held'), pod('b', 'operator')] });
  expect(await namespace.remove()).toEqual([]);
  expect(changes()).toEqual([
    expect.stringContaining(`delete namespace ${namespace.name} `),
    expect.stringMatching(/^patch pods a --patch=.*deleteFromPrimitiveList.*dev.ordeal\/held/),
    expect.stringContaining('delete pods --all'),
  ]);
});

it('keeps the entry of a namespace that it could not remove, and of a run in progress', async () => {
  const namespace = await create();
  kubectl.reply('delete', '', 'connection refused');
  expect(await namespace.remove()).toEqual([expect.stringContaining('connection refused')]);
  const { kept, removed } = await cleanNamespaces({ all: false });
  expect([kept, removed]).toEqual([[{ kind: 'namespace', name: namespace.name, run: 'run' }], []]);
});

it('gives the deploy command its context and namespace, and reports its last lines', async () => {
  const namespace = await create();
  const { name } = namespace;
  kubectl.reply('config view', { contexts: [{ context: { cluster: 'c', namespace: 'default' } }] });
  vi.stubEnv('HELM_KUBEAPISERVER', 'https://127.0.0.1:1');
  const deploy =
    'echo {context} {namespace} $HELM_NAMESPACE $(printenv HELM_KUBEAPISERVER); cat $(echo $KUBECONFIG | cut -d: -f1); exit 3';
  const { signal } = new AbortController();
  const failure = await runDeployCommand({ deploy, folder: '.' }, namespace, 60_000, signal);
  const [reason, words, config] = failure.split(' | ');
  expect([reason, words]).toEqual(['exited with 3', `lab ${name} ${name}`]);
  expect(JSON.parse(config)).toMatchObject({
    'current-context': 'lab',
    contexts: [{ name: 'lab', context: { cluster: 'c', namespace: name } }],
  });
});

it('conceals the values of Secrets, but not the names in them', async () => {
  const file = btoa('port: 4222\npassword: "Zq8vT2mXw9"\n');
  const data = { username: btoa('postgres'), password: btoa('open-sesame\n'), file };
  kubectl.reply('get secrets', { items: [{ metadata: { name: 'db' }, data }] });
  const secrets = new Secrets();
  const values = await readSecrets((await create()).kubectl, secrets);
  expect(secrets.redact('postgres open-sesame')).toMatch(/^postgres \[redacted[-\d.]+\]$/);
  expect(secrets.redact('nats://app:Zq8vT2mXw9@db:4222')).not.toContain('Zq8');
  expect(secretValue(values, { secret: 'db', key: 'username' })).toBe('postgres');
  expect(() => secretValue(values, { secret: 'db', key: 'token' })).toThrow('has no key token');
  expect(() => secretValue(values, { secret: 'x', key: 'token' })).toThrow('no Secret x');
});

it.each([true, false])(
  'has capabilities that a stored run accepts, with hostPID %s',
  async (hostPID) => {
    const attachment = { kind: 'deployment', hostPID };
    const runtime = createAttachRuntime('kubernetes');
    const capabilities = await runtime.capabilities({ kind: 'server', attachment });
    const validate = new Ajv().compile(testSchema.properties.capabilities);
    expect(validate(capabilities), JSON.stringify(validate.errors)).toBe(true);
    expect(capabilities.pause.available).toBe(hostPID);
  },
);

describe('what a pod declares', () => {
  const pod = {
    metadata: { name: 'db-1', ownerReferences: [{ kind: 'StatefulSet', controller: true }] },
    spec: {
      containers: [{ ports: [{ name: 'sql', containerPort: 5432 }] }],
      volumes: [
        { name: 'data', persistentVolumeClaim: { claimName: 'data-db-1' } },
        { name: 'backups', persistentVolumeClaim: { claimName: 'backups' } },
      ],
    },
  };

  it('wipes only the claims that its StatefulSet creates again', () => {
    expect(ownClaimsOf(pod)).toEqual(['data-db-1']);
  });

  it("leads clients to the Service's port for the servers' port", () => {
    const spec = { clusterIP: '10.96.0.7', ports: [{ port: 15432, targetPort: 'sql' }] };
    const services = [{ metadata: { name: 'rw' }, spec }];
    expect([...serviceTargets('rw', services, pod, [5432, 8008])]).toEqual([
      [5432, { host: '10.96.0.7', port: 15432 }],
    ]);
    expect(() => serviceTargets('rw', services, pod, [8008])).toThrow('does not lead to port 8008');
    expect(() => serviceTargets('ro', services, pod, [5432])).toThrow('there is no Service ro');
  });
});
