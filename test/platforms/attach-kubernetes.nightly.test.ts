// `--runtime attach` against an etcd StatefulSet, on a real one-node Kubernetes in a box.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { root } from '../support/imports.ts';
import { isThere } from '../support/requirements.ts';
import { describeWithBox, labScript, startBox } from './support/box.ts';
import { ETCD_PODS } from './support/etcd-pods.ts';

const PATIENT = { timeout: 200_000, interval: 1_000 };
/** The default agent image is loaded into the cluster, and no registry has it. */
const PODS = { context: 'lab', namespace: 'test', selector: 'app=etcd' };
const READS = { name: 'reads', default: 'linearizable', choices: ['linearizable', 'serializable'] };
const RULES =
  'for net in /run/netns/*; do nsenter --net=$net iptables-nft-save; nsenter --net=$net iptables-legacy-save; done';

isThere('micromamba', 'Kubernetes');

describeWithBox('attaching to pods', { timeout: 600_000 }, () => {
  let box: Awaited<ReturnType<typeof startBox>>;

  const shell = async (line, input?) =>
    (await box.run(['sh', '-c', line], { input, cwd: box.folder })).stdout;
  const kubectl = (line, input?) => shell(`kubectl --namespace test ${line}`, input);

  /** Records its process id, because nsenter does not forward signals. */
  function run(flags, changes = {}) {
    const attach = { kubernetes: { ...PODS, ...changes }, ports: [2379] };
    const config = { systems: { pods: { attach, client: 'etcd', options: [READS] } } };
    writeFileSync(join(box.folder, 'pods.yaml'), JSON.stringify(config));
    const line = `echo $$ >ordeal.pid; exec "$@" run --config pods.yaml --runtime attach --rate 30 --seed 1 ${flags}`;
    const ordeal = [process.execPath, join(root, 'bin/ordeal.mjs')];
    return box.run(['sh', '-c', line, 'sh', ...ordeal], {
      cwd: box.folder,
      reject: false,
      all: true,
    });
  }

  async function expectRefusal(changes, reason) {
    const { exitCode, all } = await run('', changes);
    expect(all).toMatch(reason);
    expect(exitCode, all).toBe(254);
  }

  beforeAll(async () => {
    box = await startBox([
      'containerd',
      'containernetworking-plugins',
      'iproute2',
      'iptables',
      'mount',
      'openssl',
    ]);
    const programs = join(box.folder, 'kubernetes');
    const images = join(box.folder, 'images.tar');
    const packages = ['kubernetes-server=1.34', 'kubernetes-client=1.34', 'etcd'];
    await execa('micromamba', ['create', '-qy', '-p', programs, '-c', 'conda-forge', ...packages]);
    await box.run([
      labScript('attach-images.sh'),
      images,
      process.execPath,
      join(programs, 'bin/etcd'),
    ]);
    await box.run([labScript('kubernetes.sh'), join(programs, 'bin'), images]);
    await kubectl('create namespace test');
    await kubectl('apply -f -', ETCD_PODS);
    await kubectl('rollout status statefulset/etcd');
  }, 900_000);
  afterAll(() => box?.stop());

  it('finds etcd valid under deletions and partitions, with a failover', async () => {
    const { exitCode, all } = await run('--time-limit 90s');
    expect(exitCode, all).toBe(0);
    expect(all).toContain('pod etcd-0 uses an unknown part of its limit of 300 MiB');
    expect(all).toMatch(/\d failovers? seen/);
    for (const kind of ['partition', 'kill', 'restart'])
      expect(all).toMatch(new RegExp(`f\\d+ ${kind} n`));
    const log = join(box.folder, all.match(/^Files +(\S+)/m)[1], 'nodes/n1.log');
    expect(readFileSync(log, 'utf8')).toContain('raft');
    expect(await shell(RULES)).not.toContain('ordeal');
  });

  it('heals a partition by itself after a SIGKILL', async () => {
    const cut = /-j ordeal-from/;
    const fault = {
      id: 'f1',
      kind: 'partition',
      at: 0,
      until: 280_000,
      params: { shape: 'leader' },
    };
    writeFileSync(join(box.folder, 'plan.json'), JSON.stringify([fault]));
    const running = run('--plan plan.json --time-limit 300s');
    await expect.poll(() => shell(RULES), PATIENT).toMatch(cut);
    await shell('kill -KILL $(cat ordeal.pid)');
    await running;
    expect(await shell(RULES)).toMatch(cut);
    await expect.poll(() => shell(RULES), PATIENT).not.toContain('ordeal');
  });

  it('finds serializable reads invalid, on the same pods', async () => {
    const { exitCode, all } = await run(
      '--nemesis partition --option reads=serializable --time-limit 40s',
    );
    expect(exitCode, all).toBe(1);
    expect(all).toContain('linearizable invalid');
  });

  it('refuses a selector that matches nothing', () =>
    expectRefusal({ selector: 'app=other' }, /expected 3 pods, found none/));

  it('lists the missing permissions', async () => {
    await kubectl('config set-credentials nobody --token $(kubectl -n test create token default)');
    await kubectl('config set-context nobody --cluster lab --user nobody');
    await expectRefusal(
      { context: 'nobody' },
      /lacks permissions .* create pods\/exec.* delete pods/,
    );
  });

  it('reports that Pod Security refuses the agent', async () => {
    const label = 'label namespace test pod-security.kubernetes.io/enforce';
    await kubectl(`${label}=baseline`);
    onTestFinished(async () => void (await kubectl(`${label}-`)));
    await expectRefusal({}, /violates PodSecurity .*NET_ADMIN/);
  });

  it('reports an image that cannot be pulled', () =>
    expectRefusal(
      { agentImage: 'localhost/missing:1' },
      /missing:1 did not start in pod etcd-0: \w*ImagePull/,
    ));
});
