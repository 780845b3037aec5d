// What `ordeal init` writes for the folders that people have: each draft is a config that can be
// read.

import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { draftConfig } from '../../../src/config/draft-config.ts';
import { findConfig } from '../../../src/config/find-config.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { root } from '../../support/imports.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

function folderWith(name: string, files: Readonly<Record<string, string>>): string {
  const folder = join(temporaryFolder('draft'), name);
  mkdirSync(folder);
  for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
  return folder;
}

const askPort = async () => 7000;

async function systemFrom(folder: string) {
  const draft = await draftConfig(folder, askPort);
  if (draft === null) return null;
  const path = join(folder, draft.name);
  writeFileSync(path, draft.text);
  expect(findConfig(folder)?.path).toBe(path);
  const system = (await loadConfig(path)).systems.get(draft.system);
  return { seen: draft.seen, workloads: system?.workloads, nodes: system?.nodes.default };
}

const creating = (replicas: number) => ({
  create: {
    image: 'redis',
    command: `redis-cli --cluster create db-1:6379 --cluster-replicas ${replicas}`,
  },
});
const replica = { image: 'redis', command: 'redis-server --replicaof db-1 6379' };

it.each([
  ['etcd', {}, true],
  ['patroni', {}, true],
  ['redis', { watch: { image: 'redis', command: 'redis-sentinel /conf' } }, true],
  ['redis', {}, undefined],
  ['valkey', creating(1), true],
  ['valkey', creating(0), undefined],
  ['redis', { replica }, false],
  ['postgres', {}, false],
])('a cluster of %s beside %j has automaticFailover: %s', async (image, others, expected) => {
  const services = { db: { image, deploy: { replicas: 3 } }, ...others };
  const folder = folderWith('store', { 'compose.yaml': JSON.stringify({ services }) });
  await systemFrom(folder);
  const system = (await loadConfig(join(folder, 'ordeal.yaml'))).systems.get('store');
  expect(system.recovery.automaticFailover).toBe(expected);
  expect(system.reportsRoles).toBe(true);
  expect((await draftConfig(folder, askPort)).isCluster).toBe(true);
});

it('a Compose file of a database that it knows', async () => {
  const text = 'services: { a: { image: "etcd:3" }, b: { image: "etcd:3" } }';
  const folder = folderWith('My Store', { 'docker-compose.yml': text });
  const { workloads, ...system } = (await systemFrom(folder)) ?? {};
  expect(system).toEqual({ seen: 'docker-compose.yml with a, b', nodes: 2 });
  expect(workloads).toContain('register');
});

it('a Compose file of something else', async () => {
  const folder = folderWith('shop', { 'compose.yaml': 'services: { web: { image: shop } }' });
  expect(await systemFrom(folder)).toMatchObject({ workloads: ['recovery'], nodes: 1 });
});

it('a Dockerfile', async () => {
  const folder = folderWith('store', { Dockerfile: 'FROM scratch\nEXPOSE 6379' });
  const system = { seen: 'a Dockerfile', workloads: ['recovery'], nodes: 3 };
  expect(await systemFrom(folder)).toEqual(system);
});

it('a project of Node.js', async () => {
  const manifest = '{ "scripts": { "start": "node server.js" } }';
  const folder = folderWith('kv', { 'package.json': manifest, 'server.js': '' });
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  expect(await systemFrom(folder)).toMatchObject({ workloads: ['recovery'], nodes: 3 });
});

it('a program', async () => {
  const folder = folderWith('go', { 'notes.txt': 'not one' });
  writeFileSync(join(folder, 'store'), '\x7fELF', { mode: 0o755 });
  expect(await systemFrom(folder)).toMatchObject({ seen: 'the program store', nodes: 3 });
});

it('nothing', async () => {
  expect(await systemFrom(folderWith('empty', {}))).toBeNull();
});

it('a Compose file with a mistake', async () => {
  const text = 'services:\n  a:\n    image: x\n    privileged: true\n';
  const folder = folderWith('broken', { 'compose.yaml': text });
  await expect(draftConfig(folder, askPort)).rejects.toThrow(
    'cannot be isolated: it is privileged',
  );
  expect(existsSync(join(folder, 'ordeal.yaml'))).toBe(false);
});

it('offers settings for an unknown cluster without a leader, and with stale reads', async () => {
  const member = { image: 'store', expose: [8080], volumes: ['/data'] };
  const services = { kv1: member, kv2: member, kv3: member };
  const folder = folderWith('store', { 'compose.yaml': JSON.stringify({ services }) });
  const { text } = await draftConfig(folder, askPort);
  expect(text).toMatch(/register .*linearizability.*stale, use set/);
  writeFileSync(join(folder, 'ordeal.yaml'), text.replace('# topology:', 'topology:'));
  const system = (await loadConfig(join(folder, 'ordeal.yaml'))).systems.get('store');
  expect(system.recovery.topology).toBe('leaderless');
});
