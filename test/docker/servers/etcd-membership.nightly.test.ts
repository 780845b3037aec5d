// The etcd client replaces a member of a user's cluster, or its disk, without commands in the config.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { startOrdeal } from '../../cli/support/ordeal.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { describeWithEngine, engine } from '../support/engine.ts';
import { etcd } from './deployments/patroni/images.ts';
import { createProject } from './support/deployment.ts';
import { buildStandIn } from './support/stand-in.ts';

const membership = {
  spares: ['kv-d'],
  memberFormat: '{node}=http://{node}:2380',
  environment: {
    ETCD_INITIAL_CLUSTER_STATE: 'existing',
    ETCD_INITIAL_CLUSTER: '{members},{node}=http://{node}:2380',
  },
};
const REPLACEMENT = {
  id: 'f1',
  kind: 'membership',
  at: 1_000,
  until: 2_000,
  params: { change: 'replace' },
};

describeWithEngine('the etcd client', { timeout: 600_000 }, () => {
  it.each([
    [
      'with clients',
      { clientServices: ['kv-a', 'kv-b', 'kv-c', 'kv-d'] },
      /kv-d .*served the final reads/,
    ],
    ['without clients, which is a limit', {}, /not tested: .*node kv-d/],
  ])('replaces a member with a spare %s', async (_, fields, expected) => {
    await buildStandIn(engine(), etcd);
    const folder = temporaryFolder('membership');
    await createProject('etcd', folder, {
      system: { membership, ...fields },
    });
    writeFileSync(join(folder, 'plan.json'), JSON.stringify([REPLACEMENT]));
    const line = 'run --plan plan.json --time-limit 30s --rate 20';
    const { exitCode, stdout, stderr } = await startOrdeal(
      line.split(' '),
      { DOCKER_HOST: engine().address },
      folder,
    );
    expect(exitCode, stderr + stdout).toBe(0);
    expect(stdout).toMatch(expected);
  });

  it('passes the gate with a member that returns empty, without a spare', async () => {
    await buildStandIn(engine(), etcd);
    const folder = temporaryFolder('rejoin');
    const { spares: _, ...joining } = membership;
    await createProject('etcd', folder, { system: { membership: { ...joining, rejoin: true } } });
    const { exitCode, stdout, stderr } = await startOrdeal(
      'sweep --level scenarios --only member-returns-empty'.split(' '),
      { DOCKER_HOST: engine().address },
      folder,
    );
    expect(exitCode, stderr + stdout).toBe(0);
    expect(stdout).toContain('1 passed');
  });
});
