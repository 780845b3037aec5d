// The attach request has no body, which could otherwise reach the container's stdin.

import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import Docker from 'dockerode';
import { expect, it, onTestFinished } from 'vitest';
import { attach } from '../../../../src/runtime/docker/engine/attach.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

/** An engine that answers the first bytes with `answer`; `received` is all that it was sent. */
async function engineAnswering(answer: string) {
  const socketPath = join(temporaryFolder('attach'), 'docker.sock');
  const server = createServer().listen(socketPath);
  onTestFinished(() => void server.close());
  const received = once(server, 'connection').then(async ([socket]) => {
    let text = '';
    socket.once('data', () => socket.write(answer));
    socket.on('data', (chunk) => {
      text += chunk;
    });
    await once(socket, 'close');
    return text;
  });
  await once(server, 'listening');
  return { container: new Docker({ socketPath, host: undefined }).getContainer('abc'), received };
}

it.each([true, false])('only what is written follows the headers (stdin: %s)', async (stdin) => {
  const upgrade = 'HTTP/1.1 101 UPGRADED\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n';
  const { container, received } = await engineAnswering(upgrade);
  (await attach(container, { stdin })).end('first line\n');
  const [headers, ...rest] = (await received).split('\r\n\r\n');
  expect(headers).toContain(`/containers/abc/attach?stream=true&stdin=${stdin}&stdout=true`);
  expect(rest).toEqual(['first line\n']);
});

it('a connection that is not upgraded is an error', async () => {
  const { container } = await engineAnswering('HTTP/1.1 200 OK\r\n\r\n');
  await expect(attach(container, { stdin: true })).rejects.toThrow('did not upgrade');
});
