// Attaches to an etcd StatefulSet on a real Kubernetes.

import { beforeAll } from 'vitest';
import { etcdLab } from './server-lab.ts';

/** The default agent image is loaded into the cluster, and no registry has it. */
const PODS = { context: 'lab', namespace: 'test', selector: 'app=etcd' };
const READS = { name: 'reads', default: 'linearizable', choices: ['linearizable', 'serializable'] };

/** Starts the cluster, without pods, before the tests of the enclosing group. */
export function attachLab() {
  const lab = etcdLab();

  /** `values` are those of the chart, as for `helm --set`. */
  async function install(namespace, values = 'memoryLimit=') {
    await lab.shell(`helm install db ./etcd -n ${namespace} --create-namespace --set ${values}`);
    await lab.shell(`kubectl -n ${namespace} rollout status statefulset/etcd --timeout 3m`);
  }

  function run(flags, changes = {}, system = {}) {
    const attach = { kubernetes: { ...PODS, ...changes }, ports: [2379] };
    const pods = { attach, client: 'etcd', options: [READS], ...system };
    lab.write('pods.yaml', { systems: { pods } });
    return lab.ordeal(`run --config pods.yaml --runtime attach --rate 30 --seed 1 ${flags}`.trim());
  }

  return { ...lab, install, run };
}

/** Also starts the pods, in the namespace `test`. */
export function attachedPods() {
  const lab = attachLab();
  beforeAll(() => lab.install('test', 'memoryLimit=300Mi'), 900_000);
  return { ...lab, kubectl: (line) => lab.shell(`kubectl --namespace test ${line}`) };
}
