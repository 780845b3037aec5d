// Submits campaigns to a real Kubernetes.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, beforeEach, expect } from 'vitest';
import { root } from '../../support/imports.ts';
import { writeProject } from '../../support/submitted-project.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { labScript } from './box.ts';
import { kubernetesBox } from './kubernetes.ts';

const TINY = `name: tiny
matrix: { systems: raft-kv, workloads: register, nemeses: partition, runtimes: sim, seeds: 1..2, timeLimit: 10s }`;
/** A hunt takes real time, so each of four shards runs long enough to be interrupted. */
const PLANTED = `name: planted
matrix: { systems: raft-kv, workloads: register, runtimes: sim, seeds: 1..4, hunt: 20s }
include: [{ systems: raft-kv, workloads: register, bugs: stale-read, runtimes: sim, seeds: 1 }]`;
export const PATIENT = { timeout: 200_000, interval: 500 };

/** Starts a cluster for the enclosing group. Each test gets a new, restricted namespace. */
export function campaignCluster() {
  /** `project` is the folder that the image ordeal:project was built from. */
  const current = { namespace: '', project: '' };
  const box = kubernetesBox((images) => {
    current.project = writeProject(join(temporaryFolder('submitted'), 'project'));
    return execa(labScript('kubernetes-images.sh'), [images, current.project]);
  });
  let namespaces = 0;

  const inBox = async (line, input?) =>
    (await box.run(line.split(' '), { input, cwd: box.folder })).stdout;
  const kubectl = (line, input?) =>
    inBox(`kubectl --namespace ${current.namespace} ${line}`, input);
  const leftovers = () =>
    kubectl('get jobs,pods,configmaps -l app.kubernetes.io/name=ordeal -o name');
  const runningPods = () => kubectl('get pods --field-selector status.phase=Running -o name');
  /** Records its process id, because nsenter does not forward signals. */
  const ordeal = (line, cwd = box.folder) =>
    box.run(
      [
        'sh',
        '-c',
        'echo $$ >"$0"; exec "$@"',
        join(box.folder, 'ordeal.pid'),
        process.execPath,
        join(root, 'bin/ordeal.mjs'),
        ...line.split(' '),
      ],
      { cwd, reject: false },
    );
  const signal = (name) =>
    box.run(['sh', '-c', `kill -${name} $(cat ordeal.pid)`], { cwd: box.folder });
  const submit = (line, cwd?) => ordeal(`submit kubernetes -n ${current.namespace} ${line}`, cwd);

  async function expectRefusal(flags, reason, code = 254) {
    const { exitCode, stderr } = await submit(`tiny.yaml ${flags}`.trim());
    expect(stderr.match(/^error: .*/m)?.[0], stderr).toMatch(reason);
    expect(exitCode).toBe(code);
    await expect.poll(leftovers, PATIENT).toBe('');
  }

  beforeAll(() => {
    writeFileSync(join(box.folder, 'tiny.yaml'), TINY);
    writeFileSync(join(box.folder, 'planted.yaml'), PLANTED);
  });

  beforeEach(async () => {
    current.namespace = `test-${++namespaces}`;
    await kubectl(`create namespace ${current.namespace}`);
    await kubectl(
      `label namespace ${current.namespace} pod-security.kubernetes.io/enforce=restricted`,
    );
  });
  return {
    box,
    current,
    inBox,
    kubectl,
    leftovers,
    runningPods,
    ordeal,
    signal,
    submit,
    expectRefusal,
  };
}
