// A real Kubernetes with images of servers, and a project with the manifests of fixtures/kubernetes.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect } from 'vitest';
import { root } from '../../support/imports.ts';
import { labScript } from './box.ts';
import { kubernetesBox } from './kubernetes.ts';

export const PATIENT = { timeout: 200_000, interval: 1_000 };
/** Prints the firewall rules of all pods. */
export const RULES =
  'for net in /run/netns/*; do nsenter --net=$net iptables-nft-save; nsenter --net=$net iptables-legacy-save; done; true';

/** Starts it before the tests of the enclosing group. `tools` are further conda packages. */
export function serverLab(server: 'etcd' | 'patroni', tools: readonly string[] = []) {
  const box = kubernetesBox(
    (images) => execa(labScript('server-images.sh'), [images, server]),
    tools,
  );
  const pathOf = (path = '') => resolve(box.folder, 'project', path);
  beforeAll(() =>
    cpSync(join(root, 'test/platforms/fixtures/kubernetes'), pathOf(), { recursive: true }),
  );

  const shell = async (line) => (await box.run(['sh', '-c', line], { cwd: pathOf() })).stdout;
  const read = (path) => readFileSync(pathOf(path), 'utf8');
  const write = (path, value) =>
    writeFileSync(pathOf(path), typeof value === 'string' ? value : JSON.stringify(value));

  /** nsenter does not forward signals, so it records its process id, outside the project that a resume compares. */
  function ordeal(line) {
    const words = ['node', join(root, 'bin/ordeal.mjs'), ...line.split(' ')];
    return box.run(['sh', '-c', 'echo $$ >../ordeal.pid; exec "$@"', 'sh', ...words], {
      cwd: pathOf(),
      reject: false,
      all: true,
    });
  }

  async function json(line, expectedCode) {
    const { exitCode, stdout, all } = await ordeal(`${line} --json`);
    expect(exitCode, all).toBe(expectedCode);
    return JSON.parse(stdout);
  }

  /** Ordeal does not wait for the end of a deletion. */
  async function expectNoNamespace() {
    await expect.poll(() => shell('kubectl get namespaces -o name'), PATIENT).not.toMatch('ordeal');
  }

  return { box, pathOf, shell, read, write, ordeal, json, expectNoNamespace };
}

/** The chart in the folder `etcd` has a value for each variant. */
export const etcdLab = () => serverLab('etcd', ['kubernetes-helm']);

/** A config that deploys that chart, with changes to its `kubernetes` and to its system. */
export function deployedEtcd(changes = {}, system = {}) {
  const kubernetes = {
    ...{ context: 'lab', deploy: 'helm install db ./etcd', selector: 'app=etcd' },
    ...{ ports: [2379], hostPID: true, ...changes },
  };
  return { systems: { db: { kubernetes, client: 'etcd', ...system } } };
}
