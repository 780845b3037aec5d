// The maintenance commands of both brokers, with the workloads that their contracts do not run.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { serverNamed } from '../../../src/registry/servers.ts';
import { startOrdeal } from '../../cli/support/ordeal.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { describeWithEngine, engine } from '../support/engine.ts';
import { copyDeployment, loadDeployment } from './support/deployment.ts';
import { buildStandIn } from './support/stand-in.ts';

/** A sweep ignores the error of a command, so this config runs them in the client's setup. */
const config = (name: string, settings: object): string => `
import { compose, defineConfig, defineSystem, readyClient } from 'ordeal';
const client = readyClient('${name}', { user: 'app', maintenance: true, ...${JSON.stringify(settings)} });
const { setup } = client;
client.setup = async (cluster, signal) => {
  await setup(cluster, signal);
  for (const { name, run } of client.maintenance) {
    await run(cluster, signal);
    console.error('performed', name);
  }
};
const node = compose('./compose.yaml');
export default defineConfig({ systems: [defineSystem({ name: 'broker', node, client, startWithin: '3m' })] });
`;

describeWithEngine('maintenance of a broker', { timeout: 600_000 }, () => {
  it.each([
    ['nats', { password: 'bus-secret', reads: 'any' }],
    ['rabbitmq', { password: 'queue-secret' }],
  ])('%s performs each command, and then serves sets', async (name, settings) => {
    for (const image of (await loadDeployment(name)).images) await buildStandIn(engine(), image);
    const folder = temporaryFolder(name);
    copyDeployment(name, folder, {});
    writeFileSync(join(folder, 'ordeal.config.ts'), config(name, settings));
    const line = 'run --workload set --nemesis none --time-limit 10s --rate 20 --keys 2';
    const { exitCode, stdout, stderr } = await startOrdeal(
      line.split(' '),
      { DOCKER_HOST: engine().address },
      folder,
    );
    expect(exitCode, stderr + stdout).toBe(0);
    for (const command of Object.keys(serverNamed(name).client.maintenance))
      expect(stderr).toContain(`performed ${command}`);
  });
});
