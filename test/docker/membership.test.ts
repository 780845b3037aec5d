// Replaces the leader of a real etcd cluster: by the suite's hooks, and by the manual's commands.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { describeWithEngine, engine } from './support/engine.ts';

const PLAN = JSON.stringify([
  {
    id: 'f1',
    kind: 'membership',
    at: 1_000,
    until: 2_000,
    targets: { select: 'leader' },
    params: { change: 'replace' },
  },
]);

const TOOLS = `import { debian } from 'ordeal';
const run = debian(['etcd-server', 'etcd-client', 'sed'], '/bin/sh');
export default { systems: [{ name: 'tools', node: () => ({ run, ports: { client: 2379 } }) }] };`;

async function ordeal(folder: string, words: readonly string[]) {
  const { exitCode, stdout, stderr } = await startOrdeal(
    [...words, '--json'],
    { DOCKER_HOST: engine().address },
    folder,
  );
  expect(exitCode, stdout + stderr).toBe(0);
  return JSON.parse(stdout);
}

async function expectReplacement(folder: string, system: string, spare: string) {
  const words = `run ${system} --runtime docker --time-limit 8s --rate 30 --seed 1`.split(' ');
  const { results } = await ordeal(folder, [...words, '--plan', PLAN]);
  const [{ resolved, evidence }] = results.faults;
  const { before, after } = evidence.measurements;
  const kept = before.filter((node) => !resolved.removed.includes(node));
  expect(kept).toHaveLength(2);
  expect(after.toSorted()).toEqual([...kept, spare].toSorted());
}

function serviceOf(name: string, image: string) {
  const environment = {
    ETCD_NAME: name,
    ETCD_DATA_DIR: '/tmp/etcd',
    ETCD_INITIAL_CLUSTER: [1, 2, 3].map((n) => `etcd${n}=http://etcd${n}:2380`).join(','),
    ETCD_LISTEN_CLIENT_URLS: 'http://0.0.0.0:2379',
    ETCD_LISTEN_PEER_URLS: 'http://0.0.0.0:2380',
    ETCD_ADVERTISE_CLIENT_URLS: `http://${name}:2379`,
    ETCD_INITIAL_ADVERTISE_PEER_URLS: `http://${name}:2380`,
  };
  return { image, entrypoint: ['/usr/bin/etcd'], expose: [2379], environment };
}

describeWithEngine('a membership change of etcd', () => {
  it('replaces the leader through the hooks of the suite', async () => {
    await expectReplacement(temporaryFolder('membership'), 'etcd', 'n4');
  });

  nightlyTest('replaces the leader through the commands of the manual', async () => {
    const folder = temporaryFolder('membership');
    writeFileSync(join(folder, 'tools.ts'), TOOLS);
    const { images } = await ordeal(folder, ['images', 'build', 'tools', '--config', 'tools.ts']);
    const services = Object.fromEntries(
      [1, 2, 3, 4, 5].map((n) => [`etcd${n}`, serviceOf(`etcd${n}`, images[0].name)]),
    );
    const page = readFileSync(join(root, 'docs/reference/changes.md'), 'utf8');
    const [membership] = /^ {4}membership:[^`]*/m.exec(page);
    const config = `systems:
  store:
    compose: ${JSON.stringify({ services })}
    client: etcd
    progress: majority
${membership}`;
    writeFileSync(join(folder, 'ordeal.yaml'), config);
    await expectReplacement(folder, 'store', 'etcd4');
  });
});
