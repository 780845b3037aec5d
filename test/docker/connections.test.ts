// The relay between servers in containers: ports that differ and are not declared, refusals, and
// faults of exchanges.

import { once } from 'node:events';
import { createConnection } from 'node:net';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { DockerCluster } from '../../src/runtime/docker/cluster.ts';
import { ensureNodeImage } from '../../src/runtime/docker/images/node-image.ts';
import { ServerImages } from '../../src/runtime/docker/images/server-image.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { newRunId } from './support/cluster.ts';
import { buildPayload, describeWithEngine, engine } from './support/engine.ts';
import { specFor } from './support/spec.ts';

/** `app` calls the port of `db` that a client names, and returns the answer or the error code. */
const PROGRAMS = {
  app: `const net = require('net');
    net.createServer((client) => client.on('error', () => {}).on('data', (port) => {
      const call = net.connect(Number(port), 'db').on('error', (error) => client.end(error.code));
      call.on('data', (answer) => { client.end(answer); call.end(); }).write('add');
    })).listen(8080);`,
  db: `let count = 0;
    for (const port of [5432, 6543]) require('net').createServer((caller) =>
      caller.on('error', () => {}).on('data', () => caller.write(String(++count)))).listen(port);`,
};
const DECLARED = { app: 8080, db: 5432 };
const PATIENCE = { interval: 20, timeout: 60_000 };

describeWithEngine('connections between servers in containers', () => {
  let cluster: DockerCluster;

  async function ask(node: string, text: number | string): Promise<string> {
    const socket = createConnection(await cluster.servers.endpoint('c0', node, 'main'));
    socket.write(String(text));
    return await once(socket, 'data')
      .then(String, (error) => `client ${error.code}`)
      .finally(() => socket.destroy());
  }

  beforeAll(async () => {
    const image = await ensureNodeImage(engine(), await buildPayload('parrot'), () => undefined);
    const node = ({ id }) => ({
      processes: [
        {
          name: 'service',
          sources: [{ kind: 'image', name: image.tag }],
          args: ['node', '-e', PROGRAMS[id]],
          env: {},
          files: {},
          stop: { signal: 'SIGTERM', graceMs: 1_000 },
        },
      ],
      ports: { main: DECLARED[id] },
    });
    cluster = new DockerCluster(engine(), image, new ServerImages(engine(), () => undefined), {
      ...specFor(['app', 'db'], temporaryFolder('run'), newRunId()),
      implementation: { kind: 'server', node },
      needs: ['break-exchanges', 'disturb-clients'],
    });
    await cluster.start();
    await vi.waitFor(async () => expect(await ask('app', 6543)).toMatch(/^\d+$/), PATIENCE);
  }, 120_000);

  afterAll(async () => {
    expect(await cluster?.stop()).toEqual([]);
  });

  it.each([
    ['app', 'db', 'ECONNRESET'],
    ['c*', 'app', 'client ECONNRESET'],
  ])('are reset on %s → %s after the request took effect', async (from, to, error) => {
    const before = Number(await ask('app', 6543));
    const fault = { effect: { type: 'reset' }, percent: 100 };
    await cluster.links.setLinks([{ from, to, cut: false, lossPercent: 0, exchanges: [fault] }]);
    expect(await ask('app', 6543)).toBe(error);
    await cluster.links.setLinks([]);
    expect(await cluster.links.exchanges({ from, to }, fault)).toMatchObject({ seen: 1, hit: 1 });
    expect(Number(await ask('app', 5432))).toBe(before + 2);
  });

  it('are refused at a closed port and at a killed node, until it is back', async () => {
    expect(await ask('app', 7777)).toBe('ECONNREFUSED');
    await cluster.processes.kill('db');
    await expect.poll(() => ask('app', 6543), PATIENCE).toBe('ECONNREFUSED');
    expect(await ask('db', 'add')).toBe('client ECONNREFUSED');
    await cluster.processes.restart('db');
    await expect.poll(() => ask('app', 6543), PATIENCE).toBe('1');
    expect(await ask('db', 'add')).toBe('2');
  });
});
