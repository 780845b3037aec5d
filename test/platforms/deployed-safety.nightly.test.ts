// Ordeal removes all that it adds to a Kubernetes cluster, changes nothing else, and explains bad input.

import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { isThere } from '../support/requirements.ts';
import { describeWithBox } from './support/box.ts';
import { deployedEtcd, etcdLab, PATIENT, RULES } from './support/server-lab.ts';

/** The box has its own process ids. */
const STOPPED = 'grep -ls "^State:.T" /proc/[0-9]*/status; true';
const FINALIZERS = 'kubectl get pods -A -o "jsonpath={.items[*].metadata.finalizers}"';
/** Any clean-up process goes first, because it acts when Ordeal ends. */
const KILL_ORDEAL = `pid=$(cat ../ordeal.pid)
for child in $(grep -ls "^PPid:.$pid$" /proc/[0-9]*/status | cut -d / -f 3); do
  if grep -qs reaper-main /proc/$child/cmdline; then kill -KILL $child; fi
done
kill -KILL $pid`;
const on = (node) => ({ select: 'nodes', nodes: [node] });
const FAULTS = [
  { id: 'f1', kind: 'partition', at: 0, params: { shape: 'isolate', nodes: ['n1'] } },
  { id: 'f2', kind: 'pause', at: 1_000, targets: on('n2') },
  { id: 'f3', kind: 'kill', at: 2_000, targets: on('n3') },
].map((fault) => ({ ...fault, until: 280_000 }));

isThere('micromamba', 'Kubernetes');

describeWithBox('deploying pods', { timeout: 600_000 }, () => {
  const { shell, write, ordeal, expectNoNamespace } = etcdLab();

  function run(changes = {}, system = {}, flags = '--time-limit 5s') {
    write('ordeal.yaml', deployedEtcd(changes, system));
    return ordeal(`run --rate 30 --seed 1 ${flags}`);
  }

  async function expectRefusal(running, ...reasons) {
    const { exitCode, all } = await running;
    for (const reason of reasons) expect(all).toMatch(reason);
    expect(exitCode, all).toBe(254);
  }

  /** Any change to an object, even to its status, changes its version. */
  const versionsIn = (namespace) =>
    shell(
      `kubectl -n ${namespace} get namespace/${namespace} statefulset/etcd pod/etcd-0 pod/etcd-1 pod/etcd-2 ` +
        'pvc/data-etcd-0 pvc/data-etcd-1 pvc/data-etcd-2 ' +
        '-o custom-columns=NAME:.metadata.name,UID:.metadata.uid,VERSION:.metadata.resourceVersion',
    );
  const install = 'helm install db ./etcd --wait';

  describe('beside a namespace with the same pods and labels', () => {
    let before = '';
    beforeAll(async () => {
      await shell(`${install} -n bystander --create-namespace`);
      await shell('kubectl label namespace bystander dev.ordeal/namespace=other');
      // A command that names no namespace would reach it.
      await shell('kubectl config set-context lab --namespace bystander');
      before = await versionsIn('bystander');
    }, 300_000);

    it('ends its faults after a SIGKILL, and `clean` removes the rest', async () => {
      write('plan.json', FAULTS);
      const running = run({}, {}, '--plan plan.json --time-limit 300s');
      await expect.poll(() => shell(FINALIZERS), PATIENT).toContain('dev.ordeal/held');
      await expect.poll(() => shell(STOPPED), PATIENT).not.toBe('');
      await expect.poll(() => shell(RULES), PATIENT).toMatch(/-j ordeal/);
      await shell(KILL_ORDEAL);
      await running;

      await expect.poll(() => shell(STOPPED), PATIENT).toBe('');
      await expect.poll(() => shell(RULES), PATIENT).not.toContain('ordeal');
      expect(await shell(FINALIZERS)).toContain('dev.ordeal/held');
      const [namespace] = /ordeal-\w+/.exec(await shell('kubectl get namespaces -o name'));

      const { exitCode, all } = await ordeal('clean');
      expect(exitCode, all).toBe(0);
      expect(all).toContain(namespace);
      expect(await shell('kubectl get namespaces -o name')).not.toContain('ordeal');
      expect(await shell([FINALIZERS, STOPPED, RULES].join('; '))).not.toMatch(/ordeal|\/proc\//);
    });

    it('has not changed that namespace', async () => {
      expect(await versionsIn('bystander')).toBe(before);
      await shell('kubectl delete namespace bystander --wait=false');
    });
  });

  it.each([
    ['relabels', 'kubectl label namespace {namespace} dev.ordeal/namespace=other --overwrite'],
    [
      // Only the UID differs.
      'replaces',
      'kubectl get namespace {namespace} -o yaml >copy.yaml && kubectl delete namespace {namespace} && kubectl create -f copy.yaml',
    ],
  ])('leaves a namespace alone that the deploy command %s', async (_, change) => {
    const version = 'kubectl get namespace "$(cat name)" -o jsonpath={.metadata.resourceVersion}';
    const pod = 'kubectl run other --image pause:local --labels app=etcd';
    const waitForAccount = 'kubectl wait --for create serviceaccount/default';
    const deploy = `echo {namespace} >name && ${change} && ${waitForAccount} && ${pod} && ${version} >version`;
    onTestFinished(async () => void (await shell('kubectl delete ns $(cat name) --wait=false')));

    const { exitCode, all } = await run({ deploy, count: 1 });
    expect(all).toContain('is no longer the one that Ordeal created');
    expect(exitCode, all).toBeGreaterThan(2);
    await ordeal('clean');
    expect(await shell(version)).toBe(await shell('cat version'));
    const { items } = JSON.parse(await shell('kubectl -n $(cat name) get pods -o json'));
    expect(items.map(({ metadata }) => metadata.name)).toEqual(['other']);
    expect(JSON.stringify(items)).not.toMatch(/deletionTimestamp|finalizers|ephemeralContainers/);
  });

  it('names a missing context', () => expectRefusal(run({ context: 'absent' }), /context.*absent/));

  it('names a missing right', async () => {
    await shell(
      'kubectl config set-credentials user --token $(kubectl -n default create token default)',
    );
    await shell('kubectl config set-context limited --cluster lab --user user');
    await expectRefusal(run({ context: 'limited' }), /create (a )?namespaces?/, 'limited');
  });

  it('shows the output of a failing deploy command', () =>
    expectRefusal(
      run({ deploy: 'helm install db ./absent' }),
      'the deploy command exited with 1',
      /absent.* not found/,
    ));

  it('shows the events of pods that never become ready', () =>
    expectRefusal(
      run({ deploy: 'helm install db ./etcd --set neverReady=true' }, { startWithin: '15s' }),
      /not ready within 15 s: .*etcd-0/,
      /Readiness probe failed.*2381/,
    ));

  it('leaves no namespace after these errors', expectNoNamespace);
});
