// Storage faults on the simulated disk, at the level of system calls.

import { constants } from 'node:fs';
import { expect, test } from 'vitest';
import { createRandom } from '../../../../src/base/random.ts';
import type { CrashModel } from '../../../../src/runtime/faults.ts';
import type { FileCall } from '../../../../src/runtime/sim/files/calls.ts';
import { SimServerDisks } from '../../../../src/runtime/sim/files/disks.ts';
import { HOST_LAYOUT } from '../../../../src/runtime/sim/files/layout.ts';
import type { FileLayout } from '../../../../src/runtime/sim/files/types.ts';
import { Scheduler } from '../../../../src/runtime/sim/scheduler.ts';
import { createWorld } from '../../../../src/runtime/sim/sim-cluster.ts';
import type { ClusterSpec } from '../../../../src/runtime/types.ts';

const { O_APPEND, O_CREAT, O_DSYNC, O_RDWR } = constants;
const LAYOUT: FileLayout = {
  mounts: [
    ...HOST_LAYOUT.mounts,
    { path: '/data/db', access: 'write', store: { id: 'db', kind: 'volume', content: [] } },
    { path: '/layer', access: 'write', store: { id: 'layer', kind: 'layer', content: [] } },
  ],
  files: { '/etc/app.conf': 'a', '/data/db/id': 'b' },
};
const LOG = '/data/db/log';
const SEEDS = Array.from({ length: 20 }, (_, seed) => seed);

/** One node, whose events the test runs itself. */
function machine(model: CrashModel = 'ext4', seed = 1, more: object = {}) {
  const warnings: string[] = [];
  const spec = {
    nodes: ['n1', 'n2'],
    implementation: { kind: 'server' },
    fileSystem: { model },
    onWarning: ({ text }) => warnings.push(text),
    ...more,
  } as unknown as ClusterSpec;
  const scheduler = new Scheduler((error) => expect.fail(error.message));
  const events: string[] = [];
  const world = createWorld(scheduler, spec, {}, null);
  world.events = { isWatched: true, happened: (_node, verb) => events.push(verb) };
  const disks = new SimServerDisks({
    world,
    spec,
    random: createRandom(seed),
    powerOff: (_node, reason) => events.push(reason),
  });
  let files = disks.open('n1', LAYOUT);
  let lastFd = 0;
  const begin = (...call: FileCall): unknown[] => {
    const replies: unknown[] = [];
    files.execute(
      call,
      { uid: 0, gid: 0 },
      () => 0,
      (result) => replies.push('code' in result ? result.code : (result.value ?? 'ok')),
    );
    return replies;
  };
  const finish = (replies: unknown[]): unknown => {
    while (replies.length === 0 && scheduler.queue.size > 0) scheduler.queue.pop()?.happen();
    return replies[0] ?? 'no reply';
  };
  const call = (...args: FileCall): unknown => finish(begin(...args));
  const restart = (): void => {
    files.close();
    files = disks.open('n1', { ...LAYOUT, files: {} });
  };
  return {
    ...{ ...disks.ability, disks, scheduler, events, warnings, begin, finish, call, restart },
    append(path: string, text: string, flags = 0): number {
      call('open', path, O_RDWR | O_CREAT | O_APPEND | flags, 0o644, ++lastFd);
      call('write', lastFd, Buffer.from(text), -1);
      return lastFd;
    },
    read(path: string): string {
      const opened = call('open', path, 0, 0, ++lastFd);
      return String(opened === 'ok' ? call('read', lastFd, 1e6, -1) : opened);
    },
    async powerCycle(fate: 'lost' | 'torn' = 'lost'): Promise<void> {
      await disks.ability.cutPower('n1', fate);
      restart();
    },
  };
}

test('a kill keeps unsynced data; a power loss discards and reports it', async () => {
  const node = machine();
  node.call('sync', node.append(LOG, 'a'));
  node.append(LOG, 'b', O_DSYNC);
  node.append(LOG, 'cd');
  node.restart();
  expect(node.read(LOG)).toBe('abcd');
  await node.powerCycle();
  expect(node.read(LOG)).toBe('ab');
  expect(node.events).toEqual(['syncs', 'syncs', 'n1 lost power']);
  expect((await node.diskStatistics('n1', false)).files?.losses).toMatchObject([
    { lostBytes: 2, files: [{ path: LOG, bytes: 2, syncedAt: expect.any(Number) }] },
  ]);
});

test.each([
  ['ext4', 'nothing', 'old'],
  ['ext4', 'file', 'new'],
  ['posix', 'file', 'old'],
  ['posix', 'directory', 'new'],
] as const)('%s: a rename, then a sync of %s, leaves the %s file', async (model, synced, text) => {
  const node = machine(model);
  node.append(LOG, 'old');
  node.restart();
  await node.checkpoint();
  const fd = node.append(`${LOG}.new`, 'new', O_DSYNC);
  node.call('rename', `${LOG}.new`, LOG);
  node.call('open', '/data/db', 0, 0, 99);
  if (synced !== 'nothing') node.call('sync', synced === 'file' ? fd : 99);
  await node.powerCycle();
  expect(node.read(LOG)).toBe(text);
});

test.each([
  ['ext4', 'directory', ''],
  ['ext4', 'file', 'a'],
  ['posix', 'file', 'ENOENT'],
  ['posix', 'file and directory', 'a'],
] as const)('%s: a first start that syncs the %s leaves "%s"', async (model, synced, text) => {
  const node = machine(model);
  const fd = node.append(LOG, 'a');
  node.call('open', '/data/db', 0, 0, 99);
  if (synced.includes('file')) node.call('sync', fd);
  if (synced.includes('directory')) node.call('sync', 99);
  await node.checkpoint();
  await node.powerCycle();
  expect([node.read(LOG), node.warnings]).toEqual([text, []]);
});

test.each([
  ['an installer', undefined],
  ['a stock image', { implementation: { kind: 'server', stockServers: ['n1'] } }],
  ['a server with syncFirstStart', { fileSystem: { model: 'ext4', syncFirstStart: true } }],
])('the files of %s survive, and a warning names those never synced', async (_, settings) => {
  const node = machine('ext4', 1, settings);
  for (const path of [LOG, '/data/db/key']) node.append(path, 'a');
  if (settings === undefined) node.restart();
  await node.checkpoint();
  node.call('sync', node.append(LOG, 'b'));
  await node.powerCycle();
  expect(node.read('/data/db/key')).toBe('a');
  expect(node.warnings).toEqual([expect.stringContaining('did not sync /data/db/key, which')]);
});

test('a sync covers all earlier writes, and only sometimes those during it', async () => {
  const seen = new Set<string>();
  for (const seed of SEEDS) {
    const node = machine('ext4', seed);
    const sync = node.begin('sync', node.append(LOG, 'a'));
    while (node.scheduler.now < 90_000) node.call('stat', LOG, true);
    node.append(LOG, 'b');
    expect([sync.length, node.finish(sync)]).toEqual([0, 'ok']);
    await node.powerCycle();
    seen.add(node.read(LOG));
  }
  expect(seen).toEqual(new Set(['a', 'ab']));
});

test('a torn append ends at a block boundary that the seed decides', async () => {
  const tear = async (seed: number): Promise<number> => {
    const node = machine('ext4', seed);
    node.append(LOG, 'x'.repeat(8192));
    await node.powerCycle('torn');
    return node.read(LOG).length;
  };
  const lengths = await Promise.all(SEEDS.map(tear));
  expect(new Set(lengths)).toEqual(new Set([0, 4096, 8192]));
  expect(await Promise.all(SEEDS.map(tear))).toEqual(lengths);
});

test.each([
  ['kept', 'ab'],
  ['lost', 'a'],
] as const)('a kill at a sync, with data %s, never answers the sync', async (fate, text) => {
  const node = machine();
  await node.killAtSync('n1', fate);
  node.disks.disarm('n1');
  expect(node.call('sync', node.append(LOG, 'a'))).toBe('ok');
  await node.killAtSync('n1', fate);
  expect(node.call('sync', node.append(LOG, 'b'))).toBe('no reply');
  node.restart();
  expect(node.read(LOG)).toBe(text);
});

test('disk faults fail and delay calls, and are counted', async () => {
  const node = machine();
  const fd = node.append(LOG, 'a');
  await node.setDisk('n1', {
    full: true,
    readFailPercent: 100,
    syncFailPercent: 100,
    syncDelayMs: 50,
  });
  expect([node.call('write', fd, Buffer.of(1), -1), node.read(LOG), node.call('sync', fd)]).toEqual(
    ['ENOSPC', 'EIO', 'EIO'],
  );
  expect(node.scheduler.now).toBeGreaterThan(50e6);
  expect(await node.diskStatistics('n1', true)).toMatchObject({
    syncs: 1,
    slowed: 1,
    failed: 1,
    files: { failedReads: 1, failedWrites: 1 },
  });
});

test('damage spares the last copy, unless the fault says otherwise', async () => {
  const node = machine();
  await node.checkpoint();
  node.append(LOG, 'abc');
  expect(await node.damageDisk('n1', { type: 'bit-flip' })).toBeNull();
  expect(await node.damageDisk('n1', { type: 'bit-flip', lastCopy: true })).toContain(LOG);
  expect(node.read(LOG)).not.toBe('abc');
  expect(node.disks.isDamaged('n1')).toBe(true);
});

test('a wipe removes synced and unsynced data for good, and misses without any', async () => {
  const node = machine('ext4', 1, { needs: ['wipe-disks'] });
  const wipe = () => node.damageDisk('n1', { type: 'wipe', lastCopy: true });
  expect(await wipe()).toBeNull();
  node.call('sync', node.append(LOG, 'abc'));
  node.append('/data/db/empty', '');
  expect(await node.damageDisk('n1', { type: 'wipe' })).toBeNull();
  expect(await wipe()).toBe(`its data (3 bytes in ${LOG} and 1 other file)`);
  await node.powerCycle();
  expect([node.read(LOG), node.read('/data/db/empty')]).toEqual(['ENOENT', 'ENOENT']);
  expect(node.disks.isDamaged('n1')).toBe(true);
});

test('configuration and temporary files are not evidence of a storage fault', async () => {
  const node = machine();
  node.disks.open('n2', HOST_LAYOUT);
  expect(node.withVolumes()).toEqual(['n1']);
  expect(node.read('/etc/app.conf')).toBe('a');
  node.call('sync', node.append('/ordeal-tmp/state', 'x'));
  await node.powerCycle();
  expect([node.read('/data/db/id'), node.read('/ordeal-tmp/state')]).toEqual(['b', 'ENOENT']);
  expect(await node.diskStatistics('n1', true)).toMatchObject({
    syncs: 0,
    files: { writes: 0, outside: ['/ordeal-tmp/state'] },
  });
});

test('a file outside the volumes is noticed after it was closed', async () => {
  const node = machine();
  await node.checkpoint();
  node.call('close', node.append('/layer/state', 'x'));
  expect((await node.diskStatistics('n1', false)).files?.outside).toEqual(['/layer/state']);
});

test('faults leave out a volume that another node writes to', async () => {
  const node = machine();
  node.disks.open('n2', LAYOUT);
  await node.setDisk('n1', { full: true });
  await node.killAtSync('n1', 'lost');
  expect(node.call('sync', node.append(LOG, 'a'))).toBe('ok');
  expect(await node.damageDisk('n1', { type: 'bit-flip', lastCopy: true })).toBeNull();
  expect(node.read(LOG)).toBe('a');
  expect((await node.diskStatistics('n1', false)).files?.shared).toEqual(['/data/db']);
});

test('a shared volume loses power with its last writer', async () => {
  const node = machine();
  const other = node.disks.open('job', LAYOUT);
  node.disks.open('n2', { mounts: LAYOUT.mounts.map((mount) => ({ ...mount, access: 'read' })) });
  node.append(LOG, 'a');
  await node.powerCycle();
  expect(node.read(LOG)).toBe('a');
  other.close();
  await node.powerCycle();
  expect(node.read(LOG)).toBe('ENOENT');
});
