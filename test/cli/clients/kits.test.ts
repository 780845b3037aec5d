// The kits: a small client in each language does what one in TypeScript would.

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { processClient } from '../../../src/library/ordeal.ts';
import { root } from '../../support/imports.ts';
import { keyValueServer } from '../../support/key-value-server.ts';
import { clientsOf } from '../../support/own-client.ts';
import { tellStory } from '../../support/register-story.ts';
import { isThere } from '../../support/requirements.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { ordeal } from '../support/ordeal.ts';

const runs = temporaryFolder('cli');
const built = join(temporaryFolder('kits'), 'example');

/** By language: the program that is needed, and how the example is started. */
const kits = {
  go: { needs: 'go', example: 'example.go', command: [built] },
  node: { needs: 'node', example: 'example.mjs', command: ['node', 'example.mjs'] },
  python: { needs: 'python3', example: 'example.py', command: ['python3', 'example.py'] },
};

/** The outcomes of three writes. The server stops while it redirects the second one to a receipt. */
async function outcomesAroundStop(command: string[], folder: string): Promise<string[]> {
  const server = createServer((request, response) => {
    if (request.url === '/kv/second/cas') server.close();
    const status = request.method === 'GET' ? 204 : 303;
    response.writeHead(status, { location: '/receipt', connection: 'close' }).end();
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const address = { host: '127.0.0.1', port: server.address().port };
  const settings = { workload: 'register', folder, address, timeoutMs: 10_000 };
  const clients = clientsOf(processClient({ command, per: 'run' }), settings);
  const client = await clients.open(0);
  const outcomes = [];
  for (const key of ['first', 'second', 'third'])
    outcomes.push((await client.invoke({ f: 'cas', key, value: [1, 2] })).type);
  clients.end();
  return outcomes;
}

it('there is one for each language', () => {
  expect(readdirSync(join(root, 'clients')).sort()).toEqual(Object.keys(kits));
});

it.each(Object.entries(kits))('%s', async (language, { needs, example, command }) => {
  const folder = join(root, 'clients', language);
  expect(readFileSync(join(folder, example), 'utf8').split('\n').length).toBeLessThanOrEqual(41);
  if (!isThere(needs, `clients/${language}`)) return;
  if (language === 'go') {
    const env = { ...process.env, GO111MODULE: 'off' };
    execFileSync('go', ['build', '-o', built, 'ordeal.go', example], { cwd: folder, env });
  }
  await using server = await keyValueServer();
  const { address } = server;
  const settings = { workload: 'register', folder, address, timeoutMs: 10_000 };
  const clients = clientsOf(processClient({ command, per: 'run' }), settings);
  const two = await Promise.all([clients.open(0), clients.open(1)]);
  await Promise.all(two.map((client, process) => tellStory(client, `k${process}`)));
  clients.end();
  expect([...clients.misspoken, ...clients.why]).toEqual([]);
  expect(await outcomesAroundStop(command, folder)).toEqual(['ok', 'info', 'fail']);
});

it('examples/etcd-in-python runs, by a client of at most 40 lines', async () => {
  const folder = join(root, 'examples/etcd-in-python');
  expect(readFileSync(join(folder, 'client.py'), 'utf8').split('\n').length).toBeLessThanOrEqual(
    41,
  );
  if (!['etcd', 'python3'].every((name) => isThere(name, 'examples/etcd-in-python'))) return;
  const config = join(folder, 'ordeal.config.ts');
  const words = [
    '--config',
    config,
    '--runtime',
    'process',
    '--nemesis',
    'none',
    '--time-limit',
    '3s',
  ];
  const { exitCode, stderr } = await ordeal(['run', 'etcd-in-python', ...words, '--out', runs]);
  expect(exitCode, stderr).toBe(0);
});
