// Attaches to an etcd StatefulSet on a real Kubernetes.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll } from 'vitest';
import { root } from '../../support/imports.ts';
import { labScript } from './box.ts';
import { ETCD_PODS } from './etcd-pods.ts';
import { kubernetesBox } from './kubernetes.ts';

/** The default agent image is loaded into the cluster, and no registry has it. */
const PODS = { context: 'lab', namespace: 'test', selector: 'app=etcd' };
const READS = { name: 'reads', default: 'linearizable', choices: ['linearizable', 'serializable'] };
export const RULES =
  'for net in /run/netns/*; do nsenter --net=$net iptables-nft-save; nsenter --net=$net iptables-legacy-save; done';

/** Starts the cluster and its pods before the tests of the enclosing group. */
export function attachedPods() {
  const box = kubernetesBox((images, programs) =>
    box.run([labScript('attach-images.sh'), images, process.execPath, join(programs, 'bin/etcd')]),
  );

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

  beforeAll(async () => {
    await kubectl('create namespace test');
    await kubectl('apply -f -', ETCD_PODS);
    await kubectl('rollout status statefulset/etcd');
  }, 900_000);
  return { box, shell, kubectl, run };
}
