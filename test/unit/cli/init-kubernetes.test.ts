// What `init` deploys to Kubernetes, and what it refuses before it deploys.

import { afterEach, describe, expect, it, vi } from 'vitest';
import { checkScope } from '../../../src/cli/init/check-scope.ts';
import {
  chooseContext,
  foundSource,
  requestedSource,
} from '../../../src/cli/init/choose-source.ts';
import { inspectDeployment } from '../../../src/cli/init/inspect-deployment.ts';
import { type DeploySource, deployCommand } from '../../../src/config/kubernetes/sources.ts';
import { OwnNamespace } from '../../../src/runtime/attach/kubernetes/namespace/own-namespace.ts';
import { fakeKubectl } from '../../support/fake-kubectl.ts';
import { projectWith } from '../../support/project-files.ts';

const NONE = {
  chart: null,
  values: [],
  deploy: null,
  context: null,
  hostPid: false,
  agentImage: null,
  force: false,
};
const object = (kind, more = '', version = 'v1') =>
  `apiVersion: ${version}\nkind: ${kind}\nmetadata: { name: db${more} }\n`;
const SET = object('StatefulSet', '', 'apps/v1');
const FILES = {
  'chart/Chart.yaml': 'apiVersion: v2\nname: store',
  'chart/charts/part/Chart.yaml': 'name: part',
  'k8s/set.yaml': SET,
  'k8s/service.yaml': object('Service'),
  'k8s/kind.yaml': 'apiVersion: kind.x-k8s.io/v1alpha4\nkind: Cluster',
  'overlay/kustomization.yaml': 'resources: []',
  'my values.yaml': 'replicas: 3',
  'compose.yaml': 'services: { db: { image: etcd } }',
};
const MANIFESTS: DeploySource = { kind: 'manifests', files: ['./db.yaml'] };

function withKubectl() {
  const kubectl = fakeKubectl();
  vi.stubEnv('PATH', kubectl.path);
  return kubectl;
}

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

describe('the source', () => {
  it.each([
    [
      [],
      { chart: 'chart', values: ['my values.yaml'] },
      "helm install store ./chart --values './my values.yaml'",
    ],
    [['chart/Chart.yaml'], {}, 'helm install store ./chart'],
    [[], { chart: 'nats/nats' }, 'helm install nats nats/nats'],
    [
      [],
      { chart: 'oci://example.test/charts/redis:1.2.3' },
      'helm install redis oci://example.test/charts/redis:1.2.3',
    ],
    [['overlay'], {}, 'kubectl apply -k ./overlay'],
    [['k8s'], {}, 'kubectl apply -f ./k8s/service.yaml -f ./k8s/set.yaml'],
  ])('of %j with %j is deployed by %s', (names, options, command) => {
    const source = requestedSource(projectWith(FILES), names, { ...NONE, ...options });
    expect(source && deployCommand(source)).toBe(`${command} --namespace {namespace}`);
  });

  it.each([[[]], [['compose.yaml']], [['missing.yaml']]])('is left to Compose for %j', (names) => {
    expect(requestedSource(projectWith(FILES), names, NONE)).toBeNull();
  });

  it.each([
    [[], { chart: './missing' }, './missing does not exist'],
    [[], { chart: 'k8s' }, 'k8s has no Chart.yaml'],
    [[], { chart: 'chart', values: ['no.yaml'] }, 'no.yaml does not exist'],
    [[], { chart: 'chart', deploy: 'make' }, '--chart cannot be combined with --deploy'],
    [['k8s'], { values: ['my values.yaml'] }, '--values needs a chart'],
    [['k8s/set.yaml', 'compose.yaml'], {}, 'compose.yaml: expected Kubernetes objects'],
    [['compose.yaml'], { context: 'lab' }, 'compose.yaml: expected Kubernetes objects'],
    [[], { context: 'lab' }, 'found 3 charts'],
  ])('of %j with %j is refused', (names, options, message) => {
    expect(() => requestedSource(projectWith(FILES), names, { ...NONE, ...options })).toThrow(
      message,
    );
  });

  it('is found only if it has a StatefulSet', () => {
    expect(foundSource(projectWith({ 'db.yaml': SET }), NONE)).toEqual(MANIFESTS);
    expect(foundSource(projectWith({ 'db.yaml': object('Service') }), NONE)).toBeNull();
  });
});

it('has no default context', async () => {
  withKubectl();
  await expect(chooseContext(MANIFESTS, NONE, null)).rejects.toMatchObject({
    message: expect.stringContaining('found the manifests in ./db.yaml, but init needs --context'),
    hint: expect.stringContaining('init ./db.yaml --context NAME'),
  });
});

it('refuses cluster-scoped objects and fixed namespaces, and reports fixed host names', async () => {
  withKubectl().reply(
    'api-resources',
    'namespaces  ns  v1  false  Namespace\nclusterroles    rbac.authorization.k8s.io/v1  false  ClusterRole\n',
  );
  const check = (...objects) =>
    checkScope(MANIFESTS, projectWith({ 'db.yaml': objects.join('---\n') }), 'lab');
  const role = object('ClusterRole', '', 'rbac.authorization.k8s.io/v1');
  await expect(
    check(SET, object('Namespace'), role, object('Service', ', namespace: prod')),
  ).rejects.toThrow(
    /db.yaml:5: the Namespace db is cluster-scoped.*:9: the ClusterRole.*:13: the Service db has the fixed namespace prod/,
  );
  expect(await check(`${SET}peers: db.prod.svc kubernetes.default.svc`)).toEqual([
    expect.stringContaining('.prod.svc'),
  ]);
});

it.each([
  ['a failure', 'echo no such chart; exit 3', false, /exited with 3.*no such chart/],
  ['an interruption', 'true', true, /abort/],
])('removes its namespace after %s', async (_, deploy, isAborted, error) => {
  withKubectl();
  const namespace = new OwnNamespace({ name: 'ordeal-test', context: 'lab' } as never);
  vi.spyOn(OwnNamespace, 'create').mockResolvedValue(namespace);
  const remove = vi.spyOn(namespace, 'remove').mockResolvedValue([]);
  const signal = isAborted ? AbortSignal.abort() : new AbortController().signal;
  const deployment = { context: 'lab', deploy, folder: projectWith({}) };
  await expect(inspectDeployment(deployment, signal, () => undefined)).rejects.toThrow(error);
  expect(remove).toHaveBeenCalledOnce();
});
