// A power loss also discards what a server had queued for sending, in both runtimes.

import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { command, defineSystem, image, start } from '../../dist/ordeal.mjs';
import { ensureNodeImage } from '../../src/runtime/docker/node-image.ts';
import { findPayload } from '../../src/runtime/docker/package-files.ts';
import { describeWithEngine, engine } from './support/engine.ts';

// Both nodes listen on IPv6 and IPv4. A request to n1 is written to a connection that stays open.
const SERVER = `
const { FOLDER, PEER } = process.env;
require('node:net').createServer((socket) => {
  socket.on('data', (data) => console.log('received', String(data)));
  socket.on('error', () => {});
  socket.on('close', () => console.log('closed'));
}).listen(7000);
let peer;
require('node:http').createServer((request, response) => {
  require('node:fs').writeFileSync(FOLDER + '/last', request.url);
  peer ??= require('node:net').connect(7000, PEER);
  peer.write(request.url, () => response.end());
}).listen(8080);`;
const stall = {
  ...{ kind: 'packet', targets: 'n1' },
  params: { direction: 'both', effect: { type: 'stall' } },
};
const cut = [
  { from: 'n1', to: 'n2' },
  { from: 'n2', to: 'n1' },
];

describeWithEngine('what a server has queued behind a partition', () => {
  beforeAll(() => vi.stubEnv('DOCKER_HOST', engine().address));
  afterAll(() => vi.unstubAllEnvs());

  it.each([
    ['docker', 'power', 'cut', false],
    ['process', 'power', 'stall', false],
    ['process', 'kill', 'cut', true],
  ])('in %s, after %s and a %s, arrives: %s', async (runtime, kind, link, arrives) => {
    const fault = link === 'cut' ? { kind: 'partition', params: { shape: 'links', cut } } : stall;
    const { tag } = await ensureNodeImage(engine(), findPayload(), () => undefined);
    const system = defineSystem({
      name: 'sender',
      nodes: 2,
      node: ({ data, host }) => ({
        run: [{ ...image(tag), program: 'node' }, command(process.execPath)],
        args: ['-e', SERVER],
        env: { FOLDER: data('store'), PEER: host('n2') },
        ports: { client: 8080, peer: 7000 },
      }),
    });
    await using stack = await start({ system, runtime, prepare: ['storage', fault] });
    const send = (text) => fetch(`${stack.url('n1', 8080)}/${text}`);
    await send('early');
    await expect.poll(() => stack.logs('n2')).toContain('received /early');

    const partition = await stack.inject(fault);
    await send('queued');
    const params = kind === 'power' ? { params: { unsynced: 'lost' } } : {};
    await stack.inject({ kind, targets: 'n1', ...params });
    await partition.heal();

    await expect.poll(() => stack.logs('n2'), { timeout: 30_000 }).toContain('closed');
    expect((await stack.logs('n2')).includes('received /queued')).toBe(arrives);
  });
});
