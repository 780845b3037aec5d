// Jobs, restart policies and changes of address in containers.

import { afterEach, expect, it } from 'vitest';
import { ensureNodeImage } from '../../src/runtime/docker/images/node-image.ts';
import { findPayload } from '../../src/runtime/docker/images/package-files.ts';
import { createDockerRuntime } from '../../src/runtime/docker/runtime.ts';
import type { Cluster } from '../../src/runtime/types.ts';
import { FAILS_TWICE, IDLE, implementationOf } from '../support/compose-services.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { newRunId } from './support/cluster.ts';
import { describeWithEngine, engine } from './support/engine.ts';
import { specFor } from './support/spec.ts';

const PATIENT = { timeout: 30_000 };

/** Reports its address, and its starts as counted inside and outside a volume. */
const STORE = `
  import fs from 'node:fs';
  import http from 'node:http';
  import os from 'node:os';
  const starts = ['/data/starts', '/starts'].map((path) => {
    fs.appendFileSync(path, 'x');
    return fs.readFileSync(path).length;
  });
  const text = [os.networkInterfaces().eth0[0].address, ...starts].join(' ');
  http.createServer((_, response) => response.end(text)).listen(3000, os.hostname());`;

/** Passes a request on to the host in its path. */
const APP = `
  import http from 'node:http';
  http.createServer(({ url }, response) => {
    http.get({ host: url.slice(1), port: 3000, agent: false }, (reply) => reply.pipe(response))
      .on('error', ({ code }) => response.end(code));
  }).listen(3000);`;

describeWithEngine('Compose services', () => {
  let cluster: Cluster | undefined;
  let runId = '';

  async function start(services, nodes, needs = [], used = engine()) {
    const { tag } = await ensureNodeImage(used, findPayload(), () => undefined);
    runId = newRunId();
    const implementation = implementationOf(services, nodes, tag);
    const spec = { ...specFor(nodes, temporaryFolder('run'), runId), implementation, needs };
    cluster = await createDockerRuntime({ engine: used }).start(spec, new AbortController().signal);
    return cluster;
  }

  afterEach(async () => {
    await cluster?.stop();
    const filters = { name: [runId] };
    expect(await engine().docker.listContainers({ all: true, filters })).toEqual([]);
    expect(await engine().docker.listNetworks({ filters })).toEqual([]);
  });

  it('retry a job by its policy, and report later exits of helpers', async () => {
    const seed = {
      program: `${FAILS_TWICE} if (fs.statSync('/data/starts').size > 3) null.pool;`,
      restart: 'on-failure',
    };
    await start({ app: { program: IDLE }, seed }, ['app']);
    const exit = new Promise((resolve) => cluster.onNodeExit(resolve));
    expect(await cluster.nodeState('seed')).toMatchObject({ status: 'down' });
    await cluster.processes.restart('seed');
    expect(await exit).toMatchObject({
      node: 'seed',
      code: 1,
      reason: expect.stringMatching(/last error: TypeError: .*'pool'/),
    });
  });

  nightlyTest.each([
    ['fails', { program: FAILS_TWICE }, /the job seed failed: .*TypeError: the database is not up/],
    [
      'never ends',
      { program: IDLE, 'x-ordeal': { job: true, timeout: '1s' } },
      /did not finish within 1 s/,
    ],
  ])('leave nothing behind if a job %s', async (_, seed, message) => {
    await expect(start({ app: { program: IDLE }, seed }, ['app'])).rejects.toThrow(message);
  });

  async function expectMoves(used) {
    const services = {
      app: { program: APP, expose: [3000] },
      store: { program: STORE, expose: [3000] },
    };
    const needs = ['change-address', 'cut-links', 'break-exchanges', 'limit-bandwidth'];
    const { servers, processes, links, traffic } = await start(
      services,
      ['app', 'store'],
      needs,
      used,
    );
    const app = await servers.endpoint('c1', 'app', 'port-3000');
    const store = await servers.endpoint('monitor', 'store', 'port-3000');
    const get = async ({ host, port }, path = '') =>
      (await fetch(`http://${host}:${port}/${path}`)).text();
    const recreate = async (id) => {
      await processes.kill(id);
      await servers.relocate(id);
      await processes.restart(id);
    };
    const first = servers.host('store');
    await expect.poll(() => get(store), PATIENT).toBe(`${first} 1 1`);

    // A partition and a bandwidth limit outlast a move of either end.
    const link = { from: 'app', to: 'store', cut: false, lossPercent: 0 };
    await links.setLinks([{ ...link, cut: true, bytesPerSecond: 100_000 }]);
    await Promise.all(['app', 'store'].map(recreate));
    expect(servers.host('store')).not.toBe(first);
    await expect.poll(() => links.dropped(link, true), PATIENT).toBeGreaterThan(0);
    await links.setLinks([]);
    await expect.poll(() => get(app, 'store'), PATIENT).toBe(`${servers.host('store')} 2 2`);
    expect(await traffic.observe()).toEqual([{ from: 'app', to: 'store', port: 3000 }]);

    // So do a connection fault and its counts.
    const second = servers.host('store');
    const fault = { effect: { type: 'reset' }, percent: 100 };
    await links.setLinks([{ ...link, exchanges: [fault] }]);
    expect(await get(app, 'store')).toBe('ECONNRESET');
    await recreate('store');
    await expect.poll(() => get(store), PATIENT).toBe(`${servers.host('store')} 3 3`);
    await expect.poll(() => get(app, 'store'), PATIENT).toBe('ECONNRESET');
    expect(await links.exchanges(link, fault)).toMatchObject({ hit: 2 });
    expect(await get(app, second)).toBe('EHOSTUNREACH');
  }

  it('move to new addresses with their files, endpoints and faults', () => expectMoves(engine()));

  nightlyTest('move behind the tunnel too', () =>
    expectMoves({ ...engine(), isHere: async () => false }),
  );
});
