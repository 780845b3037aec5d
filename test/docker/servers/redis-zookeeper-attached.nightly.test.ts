// The workloads and maintenance commands of Redis and ZooKeeper, on clusters that are already running.

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { type HookLinks, type Stack, start } from '../../../src/library/ordeal.ts';
import { withServer } from '../../../suites/redis/connections.ts';
import { maintenance } from '../../../suites/redis/maintenance.ts';
import { adminCommand, takeSnapshot } from '../../../suites/zookeeper/admin-server.ts';
import { openSocket, Session } from '../../../suites/zookeeper/session.ts';
import { startOrdeal } from '../../cli/support/ordeal.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { describeWithEngine, engine } from '../support/engine.ts';
import { copyDeployment, loadDeployment } from './support/deployment.ts';
import { buildStandIn } from './support/stand-in.ts';

const timeout = 300_000;
const login = { user: 'shop', password: 's3cret-Pw' };

let stack: Stack;

function useDeployment(name: string, env = {}): void {
  beforeAll(async () => {
    for (const image of (await loadDeployment(name)).images) await buildStandIn(engine(), image);
    const folder = temporaryFolder(name);
    copyDeployment(name, folder, { env });
    stack = await start({ compose: join(folder, 'compose.yaml') });
  }, timeout);
  afterAll(() => stack?.stop(), timeout);
}

function linksTo(home: string, options: object = login): HookLinks {
  return Object({ home, options, address: () => stack.address(home) });
}

/** Runs `register` on all members, and then `set` through a proxy to the first. */
async function expectValidTwice(client: object, members: readonly string[]): Promise<void> {
  const addresses = members.map((member) => stack.address(member));
  const proxy = createServer((from) => pipeline(from, connect(addresses[0]), from, () => null));
  onTestFinished(() => void proxy.close());
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const runs = { register: addresses, set: [proxy.address() as AddressInfo] };
  for (const [workload, targets] of Object.entries(runs)) {
    const folder = temporaryFolder('attached');
    const nodes = Object.fromEntries(targets.map(({ port }, i) => [`n${i}`, `127.0.0.1:${port}`]));
    const running = { attach: { nodes, ports: [7000] }, client, startWithin: '1m' };
    writeFileSync(join(folder, 'ordeal.yaml'), JSON.stringify({ systems: { running } }));
    const line = `run --runtime attach --nemesis none --time-limit 4s --rate 30 --workload ${workload}`;
    const { exitCode, stdout, stderr } = await startOrdeal(line.split(' '), {}, folder);
    expect(exitCode, stderr + stdout).toBe(0);
  }
}

describeWithEngine('a running Redis with replicas', { timeout }, () => {
  const members = ['store-a', 'store-b', 'store-c'];
  const rights = '"~ordeal:*" +@all -@dangerous +info +bgsave +bgrewriteaof';
  useDeployment('redis-sentinel', { SERVER_FLAGS: `--user shop on ">s3cret-Pw" ${rights}` });

  it('serves each workload with the documented rights', async ({ signal }) => {
    const settings = { keyPrefix: 'ordeal:', deployment: 'replicated', wait: 1 };
    await expectValidTwice({ name: 'redis', ...login, ...settings }, members);
    const admin = linksTo('store-a', { password: login.password });
    const denied = await withServer(admin, 'store-a', signal, (client) => client.acl('LOG'));
    expect(JSON.stringify(denied)).not.toContain('"key"');
  });

  it('runs each maintenance command on each member', async ({ signal }) => {
    for (const run of Object.values(maintenance))
      for (const member of members) await run(linksTo(member), signal);
    const info = await withServer(linksTo('store-a'), 'store-a', signal, (client) =>
      client.info('commandstats'),
    );
    expect(info.match(/cmdstat_bg(save|rewriteaof):calls=1,/g)).toHaveLength(2);
  });
});

describeWithEngine('a running ZooKeeper ensemble', { timeout }, () => {
  useDeployment('zookeeper');

  it('serves each workload below a prefix that only its user can read', async () => {
    const client = { name: 'zookeeper', ...login, prefix: '/tests' };
    await expectValidTwice(client, ['keeper-a', 'keeper-b', 'keeper-c', 'keeper-d']);
    const anonymous = new Session(openSocket(linksTo('keeper-a')), {});
    onTestFinished(() => anonymous.close());
    expect((await anonymous.children('/')).sort()).toEqual(['tests', 'zookeeper']);
    await expect(anonymous.children('/tests')).rejects.toThrow('no-auth');
  });

  it('takes a snapshot on request', async ({ signal }) => {
    const home = 'keeper-a';
    const links = {
      ...linksTo(home, {}),
      addresses: { [home]: { admin: stack.address(home, 8080) } },
    };
    const snapshots = async () =>
      (await adminCommand(links, home, 'monitor', { signal })).cnt_snapshottime;
    const before = await snapshots();
    await takeSnapshot(links, signal);
    expect(await snapshots()).toBeGreaterThan(before);
  });
});
