// The workloads and maintenance commands of the MongoDB driver, on clusters that are already running.

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { type HookLinks, type Stack, start } from '../../../src/library/ordeal.ts';
import { withLogin } from '../../../suites/mongodb/connection.ts';
import { filterOf, SLOTS, valuesOf } from '../../../suites/mongodb/documents.ts';
import { driver } from '../../../suites/mongodb/driver.ts';
import { suits } from '../../../suites/mongodb/routing.ts';
import { surveyOf } from '../../../suites/mongodb/status.ts';
import { startOrdeal } from '../../cli/support/ordeal.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { describeWithEngine, engine } from '../support/engine.ts';
import { images } from './images/mongo/images.ts';
import { copyDeployment } from './support/deployment.ts';
import { buildStandIn } from './support/stand-in.ts';

const timeout = 300_000;
const login = { user: 'keeper', password: 'leaf-4-green', authSource: 'admin' };
const TRANSACTIONS = 'list-append --consistency snapshot-isolation';

let stack: Stack;

function useDeployment(name: string): void {
  beforeAll(async () => {
    for (const image of images) await buildStandIn(engine(), image);
    const folder = temporaryFolder('mongodb');
    copyDeployment(name, folder, {});
    stack = await start({ compose: join(folder, 'compose.yaml') });
  }, timeout);
  afterAll(() => stack?.stop(), timeout);
}

function linksTo(home: string): HookLinks {
  return Object({ home, nodes: [home], options: login, address: () => stack.address(home) });
}

async function expectValid(workload: string, ports: readonly number[], settings = {}) {
  const folder = temporaryFolder('attached');
  const nodes = Object.fromEntries(ports.map((port, i) => [`n${i + 1}`, `127.0.0.1:${port}`]));
  const client = { name: 'mongodb', ...login, ...settings };
  const running = { attach: { nodes, ports: [27_017] }, client, startWithin: '1m' };
  writeFileSync(join(folder, 'ordeal.yaml'), JSON.stringify({ systems: { running } }));
  const line = `run --runtime attach --nemesis none --time-limit 4s --rate 30 --op-timeout 10s --workload ${workload}`;
  const { exitCode, stdout, stderr } = await startOrdeal(line.split(' '), {}, folder);
  expect(exitCode, stderr + stdout).toBe(0);
}

describeWithEngine('a running MongoDB replica set', { timeout }, () => {
  const members = ['docs-a', 'docs-b', 'docs-c'];
  const ports = () => members.map((member) => stack.address(member).port);
  useDeployment('mongodb-replica-set');

  it.each(['register', 'append', TRANSACTIONS])('serves %s', (workload) =>
    expectValid(workload, ports()),
  );

  it('serves snapshot reads from its secondaries', () =>
    expectValid('set', ports(), { readPreference: 'secondary', readConcern: 'snapshot' }));

  it('serves behind a proxy that leads to its primary', async ({ signal }) => {
    const statuses = await Promise.all(members.map((each) => driver.status(linksTo(each), signal)));
    const primary = stack.address(statuses.find(({ leader }) => leader).leader);
    const proxy = createServer((socket) => pipeline(socket, connect(primary), socket, () => null));
    onTestFinished(() => void proxy.close());
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    await expectValid('set', [(proxy.address() as AddressInfo).port]);
  });

  it('runs each maintenance command on each member', async ({ signal }) => {
    await expectValid('set', ports(), { writeConcern: 3, journal: true });
    for (const run of Object.values(driver.maintenance))
      for (const member of members)
        expect(await run(linksTo(member), signal)).toMatchObject({ ok: 1 });
  });
});

describeWithEngine('a running sharded MongoDB cluster', { timeout }, () => {
  useDeployment('mongodb-sharded');

  it.each(['register', TRANSACTIONS])('serves %s', (workload) =>
    expectValid(workload, [stack.address('front').port]),
  );

  it('has any five consecutive keys on both shards', async ({ signal }) => {
    await driver.prepare(linksTo('front'), signal);
    await withLogin(linksTo('front'), signal, async (client) => {
      for (const first of SLOTS.keys()) {
        const $or = [0, 1, 2, 3, 4].map((offset) => filterOf(`k${first + offset}`));
        const { queryPlanner } = await valuesOf(client).find({ $or }).explain();
        expect(queryPlanner.winningPlan.shards).toHaveLength(2);
      }
    });
  });

  it('gets no operation that bypasses the router', async ({ signal }) => {
    for (const member of ['west-1', 'meta']) {
      const [{ hello }] = await surveyOf(linksTo(member), signal);
      expect(hello.isWritablePrimary).toBe(true);
      expect(suits(hello, 'primary', true), JSON.stringify(hello)).toBe(false);
    }
  });
});
