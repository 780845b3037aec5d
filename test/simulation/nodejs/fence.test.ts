// A simulated program cannot reach the real machine.

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { simulateServers } from '../../support/simulated-servers.ts';
import { slowTest } from '../../support/tiers.ts';
import { program } from './kernel/programs.ts';

describe('the fence', () => {
  slowTest('refuses each feature by name, and records caught refusals', () => {
    const files = ['simulate.ts', 'fenced.mjs'].map((name) =>
      join(import.meta.dirname, 'kernel', name),
    );
    const user = process.getuid?.() === 0 ? [] : ['--map-root-user'];
    const isolated = [
      ...user,
      '--net',
      '--pid',
      '--fork',
      'sh',
      '-c',
      'ip link set lo up && exec "$@"',
      'sh',
    ];
    const output = execFileSync('unshare', [
      ...isolated,
      process.execPath,
      '--import',
      'tsx',
      ...files,
    ]);
    const { lines, refusals } = JSON.parse(String(output));
    expect(lines.filter((line: string) => !line.startsWith('refused: '))).toEqual(['done']);
    for (const name of ['child_process.spawn', '192.0.2.1:80', '192.0.2.1:81', 'outside.invalid']) {
      expect(refusals).toContainEqual({ text: expect.stringContaining(name), isOptional: false });
    }
    expect(refusals).toContainEqual({
      text: expect.stringContaining('none.node'),
      isOptional: true,
    });
  });

  it("records a database's add-on after an optional one with the same file name", async () => {
    const n1 = program(`for (const name of ['msgpackr-extract', 'lmdb'])
      try { process.dlopen({}, '/data/node_modules/' + name + '/node.napi.node') } catch {}`);
    const { cluster } = await simulateServers({ n1 });
    expect(cluster.refusals.list().map(({ isOptional }) => isOptional)).toEqual([false, true]);
  });

  it('refuses to read a local date in another time zone as UTC', async () => {
    const n1 = program(`process.env.TZ = 'Asia/Tokyo';
      const show = (read) => { try { console.log(+read()) } catch { console.log('refused') } };
      show(() => new Date(1970, 0));
      show(() => Date.parse('Jan 1 1970'));
      for (const text of ['1970-01-01T00:00', '1970-01-01T00:00Z', '1970-01-01', 'text'])
        show(() => new Date(text));`);
    const { lines } = await simulateServers({ n1 });
    expect(lines('n1')).toEqual(['refused', 'refused', 'refused', '0', '0', 'NaN']);
  });

  it('hides a real server on the loopback interface', async () => {
    const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const n1 = program(
      `fetch('http://127.0.0.1:${port}').catch((error) => console.log(error.cause.code))`,
    );
    expect((await simulateServers({ n1 })).lines('n1')).toEqual(['ECONNREFUSED']);
  });

  slowTest('preloads a module from NODE_OPTIONS behind the fence', async () => {
    const preloaded = program(
      `try { require('dgram').createSocket('udp4') } catch (error) { console.log(error.code) }`,
    );
    const NODE_OPTIONS = `--max-old-space-size=64 --require "${preloaded}"`;
    const file = program(`console.log('main')`);
    const { lines } = await simulateServers({}, ({ cluster, sleep }) => {
      cluster.spawnClient({ file, args: [], env: { NODE_OPTIONS }, cwd: '/' });
      return sleep(1);
    });
    expect(lines('clients')).toEqual(['ERR_ORDEAL_REFUSED', 'main']);
  });
});
