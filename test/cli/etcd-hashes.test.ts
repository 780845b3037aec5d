// The etcd suite's comparison of hashes. Two separate servers stand in for members that diverge.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { expect, it, onTestFinished } from 'vitest';
import { equalHashes } from '../../suites/etcd/equal-hashes.ts';
import { post, put } from '../../suites/etcd/gateway.ts';
import { storeHash } from '../../suites/etcd/hashes.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const { signal } = new AbortController();
const linksTo = (url: string) => ({ url: () => url });

async function unusedUrl(): Promise<string> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return `http://127.0.0.1:${port}`;
}

async function startEtcd(): Promise<string> {
  const url = await unusedUrl();
  const etcd = spawn('etcd', [
    `--data-dir=${temporaryFolder('etcd')}`,
    `--listen-client-urls=${url}`,
    `--advertise-client-urls=${url}`,
    '--listen-peer-urls=http://127.0.0.1:0',
    '--unsafe-no-fsync',
  ]);
  const exited = once(etcd, 'exit');
  onTestFinished(async () => {
    etcd.kill('SIGKILL');
    await exited;
  });
  for await (const line of createInterface(etcd.stderr)) {
    if (line.includes('ready to serve client requests')) return url;
  }
  throw new Error('etcd did not start');
}

async function write(url: string, times: number, value = 0): Promise<void> {
  for (let turn = 0; turn < times; turn++)
    await post({ url: () => url }, 'kv/put', put('k', value));
}

async function statusOf(url: string) {
  const { header } = await post({ url: () => url }, 'maintenance/status', {});
  const hash = await storeHash(linksTo(url), Number(header.revision), signal);
  return { role: 'follower', leader: null, details: { ...hash } };
}

it('reports one differing write, but not lag or compaction', async () => {
  const [first, second] = [await startEtcd(), await startEtcd()];
  const compare = async () =>
    equalHashes.ofStatuses?.()(
      new Map([
        ['n1', await statusOf(first)],
        ['n2', await statusOf(second)],
        ['n3', null],
      ]),
    );
  await Promise.all([write(first, 110), write(second, 60)]);
  expect(await compare()).toBeNull();
  await write(second, 45);
  expect(await compare()).toBeNull();
  await write(second, 1, 1);
  await Promise.all([write(first, 50), write(second, 50)]);
  expect((await compare())?.summary).toBe(
    'n1 and n2 have different key-value hashes at revision 150',
  );
  await post({ url: () => second }, 'kv/compaction', { revision: 20, physical: true });
  expect(await compare()).toBeNull();
});

it('has no hash of a member that is down or does not answer', async () => {
  expect(await storeHash(linksTo(await unusedUrl()), 50, signal)).toBeNull();
  const deadline = new AbortController();
  const silent = createServer((socket) => socket.on('data', () => deadline.abort()));
  await once(silent.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void silent.close());
  const url = `http://127.0.0.1:${(silent.address() as AddressInfo).port}`;
  expect(await storeHash(linksTo(url), 50, deadline.signal)).toBeNull();
  expect(await storeHash(linksTo(url), 50, AbortSignal.abort())).toBeNull();
});
