// A power loss also discards what a server had queued for sending, in both runtimes.

import { delimiter } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { command, defineSystem, image, start } from '../../dist/ordeal.mjs';
import { ensureNodeImage } from '../../src/runtime/docker/images/node-image.ts';
import { findPayload } from '../../src/runtime/docker/images/package-files.ts';
import { describeWithEngine, engine } from './support/engine.ts';

// Both nodes listen on IPv6 and IPv4. `/connect` opens a connection to the peer, and `/send/TEXT`
// writes to all open ones. `/queues` counts the node's sockets whose peer owes an acknowledgement.
const SERVER = `
const { FOLDER, PEER } = process.env;
const fs = require('node:fs');
const net = require('node:net');
const sockets = new Set();
const use = (socket) => {
  sockets.add(socket);
  socket.on('data', (data) => console.log('received', String(data)));
  socket.on('error', () => {});
  socket.on('close', () => sockets.delete(socket));
  return socket;
};
net.createServer(use).listen(7000);
require('node:http').createServer(async (request, response) => {
  const [, action, text] = request.url.split('/');
  fs.writeFileSync(FOLDER + '/last', request.url);
  if (action === 'connect') await new Promise((done) => use(net.connect(7000, PEER, done)));
  if (action === 'send') for (const socket of sockets) socket.write(text);
  const table = ['tcp', 'tcp6'].map((name) => fs.readFileSync('/proc/net/' + name)).join('');
  const queues = table.split('\\n').filter((row) => /:1B58 /.test(row) && / 0[149] (?!0{8})\\w{8}:/.test(row));
  response.end(String(action === 'queues' ? queues.length : sockets.size));
}).listen(8080);`;
const NO_SOCKET_DESTROY = fileURLToPath(new URL('fixtures/no-socket-destroy', import.meta.url));
const cut = [
  { from: 'n1', to: 'n2' },
  { from: 'n2', to: 'n1' },
];
const FAULTS = {
  cut: { kind: 'partition', params: { shape: 'links', cut } },
  stall: {
    ...{ kind: 'packet', targets: 'n1' },
    params: { direction: 'both', effect: { type: 'stall' } },
  },
};
/** TCP doubles its pause between retransmissions for as long as the link is broken. */
const PATIENT = { timeout: 30_000 };

describeWithEngine('what a server has queued behind a partition', () => {
  beforeEach(() => void vi.stubEnv('DOCKER_HOST', engine().address));
  afterEach(() => void vi.unstubAllEnvs());

  it.each([
    ['process', 'power', 'cut', 'without', false],
    ['process', 'power', 'stall', 'without', false],
    ['process', 'kill', 'cut', 'with', true],
    ['docker', 'power', 'cut', 'with', false],
  ])('in %s, after %s and a %s, %s `ss --kill`, arrives: %s', async (...row) => {
    const [runtime, kind, link, ss, arrives] = row;
    const run =
      runtime === 'docker'
        ? {
            ...image((await ensureNodeImage(engine(), findPayload(), () => undefined)).tag),
            program: 'node',
          }
        : command(process.execPath);
    if (ss === 'without') vi.stubEnv('PATH', `${NO_SOCKET_DESTROY}${delimiter}${process.env.PATH}`);
    const system = defineSystem({
      name: 'sender',
      nodes: 2,
      node: ({ id, data, host }) => ({
        run,
        args: ['-e', SERVER],
        env: { FOLDER: data('store'), PEER: host(id === 'n1' ? 'n2' : 'n1') },
        ports: { client: 8080, peer: 7000 },
      }),
    });
    await using stack = await start({ system, runtime, prepare: ['storage', FAULTS[link]] });
    const ask = async (node, path) => (await fetch(`${stack.url(node, 8080)}/${path}`)).text();
    const received = async (text) => (await stack.logs('n2')).split(`received ${text}`).length - 1;
    const connectBothWays = async (text) => {
      for (const node of ['n1', 'n2']) await ask(node, 'connect');
      await expect.poll(() => ask('n1', 'count')).toBe('2');
      await ask('n1', `send/${text}`);
      await expect.poll(() => received(text), PATIENT).toBe(2);
    };
    await connectBothWays('early');

    const partition = await stack.inject(FAULTS[link]);
    await ask('n1', 'send/queued');
    const params = kind === 'power' ? { params: { unsynced: 'lost' } } : {};
    const crash = await stack.inject({ kind, targets: 'n1', ...params });
    const { summary } = await crash.heal();
    await partition.heal();

    // n2 sends only when nothing is queued any more, because its data would reset n1's old sockets.
    await expect.poll(() => ask('n1', 'queues'), PATIENT).toBe('0');
    await ask('n2', 'send/late');
    await expect.poll(() => ask('n2', 'count'), PATIENT).toBe('0');
    await connectBothWays('again');
    expect(await received('queued')).toBe(arrives ? 2 : 0);
    if (!arrives) expect(summary).toContain('(12 unsent bytes dropped)');
  });
});
