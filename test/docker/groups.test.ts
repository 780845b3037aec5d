// A real etcd cluster whose nodes include two proxies, and whose config declares no groups.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { buildImage } from '../../src/runtime/docker/images/build-image.ts';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { describeWithEngine, engine } from './support/engine.ts';

const STAND_IN = 'ordeal-stand-in/coreos/etcd';
const VOTERS = ['kv1', 'kv2', 'kv3'];

describeWithEngine('a cluster with nodes that do not vote', { timeout: 300_000 }, () => {
  it('loses unsynced writes when a majority of its voters loses power', async () => {
    const folder = temporaryFolder('groups');
    cpSync(join(root, 'test/docker/fixtures/non-voters-in-quorum'), folder, { recursive: true });
    const env = { DOCKER_HOST: engine().address, ETCD_IMAGE: STAND_IN, PROXY_IMAGE: STAND_IN };
    const ordeal = async (line: string, exitCode: number) => {
      const finished = await startOrdeal([...line.split(' '), '--json'], env, folder);
      expect(finished.exitCode, finished.stderr + finished.stdout).toBe(exitCode);
      return JSON.parse(finished.stdout);
    };
    const { images } = await ordeal('images build etcd', 0);
    const built = await buildImage(engine(), {
      kind: 'build',
      dockerfile: join(folder, 'Dockerfile'),
      args: { BASE: images[0].name },
    });
    await engine().docker.getImage(built).tag({ repo: STAND_IN });

    const run = await ordeal('run --plan plan.json --time-limit 2m --workload set --rate 40', 1);

    const { cluster, faults } = run.results;
    expect(cluster).toMatchObject({
      groups: [{ nodes: VOTERS }],
      bystanders: ['proxy1', 'proxy2'],
    });
    const powerless = faults
      .filter(({ kind }) => kind === 'power')
      .flatMap(({ resolved }) => resolved.nodes);
    expect(powerless).toHaveLength(2);
    expect(VOTERS.filter((node) => powerless.includes(node))).toHaveLength(2);
    expect(run.gate.findings.map(({ id }) => id)).toContain('lost-write');
  });
});
