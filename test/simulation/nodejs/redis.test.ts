// A real Redis server, stepped by the simulator.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import { buildSync } from 'esbuild';
import { describe, expect, it } from 'vitest';
import type { ServerProcess } from '../../../src/runtime/implementation.ts';
import { Conversation } from '../../../src/runtime/sim/stepped/redis/conversation.ts';
import { redisDriver } from '../../../src/runtime/sim/stepped/redis/driver.ts';
import { redisSettingsOf } from '../../../src/runtime/sim/stepped/redis/settings.ts';
import { type SimulatedNode, simulateServers } from '../../support/simulated-servers.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { slowDescribe } from '../../support/tiers.ts';

const program = (name: string): string => fileURLToPath(new URL(`redis/${name}`, import.meta.url));

function redis(...args: string[]): SimulatedNode {
  return () => ({ run: { kind: 'image', name: 'redis:7' }, args, ports: { redis: 6379 } });
}

function service(args: string[], name = 'redis:7-alpine'): ServerProcess {
  return {
    ...{ name: 'db', sources: [{ kind: 'image', name }], args, env: { SECRET: 'a b' } },
    files: { '/etc/redis.conf': 'port 7000\ndir /var/lib/redis\nmaxmemory 1gb' },
    stop: { signal: 'SIGTERM', graceMs: 1_000 },
  };
}

describe('the definition of a Redis server', () => {
  it('is recognized only if it starts the server', () => {
    expect(redisDriver.matches(service([], 'docker.io/library/redis'))).toBe(true);
    expect(redisDriver.matches(service(['redis-cli', 'ping']))).toBe(false);
    expect(redisDriver.matches(service([], 'bitnami/redis'))).toBe(false);
  });

  it('keeps its settings, except those that touch the host', () => {
    const script = 'exec redis-server /etc/redis.conf --requirepass "$SECRET" "$@"';
    const { port, config } = redisSettingsOf(
      service(['sh', '-c', script, 'sh', '--save', '']),
      'db',
    );
    expect(port).toBe(7000);
    expect(config).toMatch(/^maxmemory 1gb\nrequirepass "a b"\nsave ""\nport 0\n/);
  });

  it.each([
    ['/var/lib/redis', '/var', true],
    ['/var', '/var/lib/redis', false],
  ])('with a volume at %s and a tmpfs at %s keeps its data: %s', (target, tmpfs, isKept) => {
    const container = { mounts: [{ target }], tmpfs: { [tmpfs]: '' } };
    const process = { ...service(['/etc/redis.conf']), container };
    expect(redisSettingsOf(process, 'db').keepsData).toBe(isKept);
  });

  it('reads its file from the innermost mount', () => {
    const path = join(temporaryFolder('redis'), 'redis.conf');
    writeFileSync(path, 'port 7001');
    const container = { mounts: [{ target: '/data/redis.conf', path }, { target: '/data' }] };
    expect(redisSettingsOf({ ...service(['redis.conf']), container }, 'db').port).toBe(7001);
  });

  it.each([
    [['--replicaof', 'other', '6379'], 'db: Redis replication cannot be simulated'],
    [['--cluster-enabled yes'], 'Redis Cluster'],
    [['/etc/redis.conf', '--sentinel'], 'Redis Sentinel'],
    [['redis-sentinel', 'sentinel.conf'], 'Redis Sentinel'],
    [['sh', '-c', 'redis-server --port $(cat port)'], 'a shell script'],
    [['sh', '-c', 'redis-server &\nredis-cli set a 1'], 'a shell script'],
    [['/etc/absent.conf'], 'cannot read the Redis configuration file'],
    [['--port', 'many'], 'got "many"'],
  ])('is refused with %j', (args, message) => {
    expect(() => redisSettingsOf(service(args), 'db')).toThrow(message);
  });
});

it('refuses commands but not values, wherever the stream is split', () => {
  const bytes = Buffer.from(
    '*3\r\n$3\r\nset\r\n$4\r\nsync\r\n$8\r\n\r\nSYNC\r\n\r\nREPLICAOF NO ONE\r\n*1\r\n$7\r\nmigrate\r\n',
  );
  for (let size = 1; size <= bytes.length; size++) {
    const refused: string[] = [];
    const conversation = new Conversation((command) => refused.push(command));
    for (let at = 0; at < bytes.length; at += size) {
      conversation.request(bytes.subarray(at, at + size));
    }
    expect(refused).toEqual(['MIGRATE']);
  }
});

it('does not take a value with a heading for the reply to INFO', () => {
  const conversation = new Conversation(() => undefined);
  conversation.request(Buffer.from('GET note\r\nINFO\r\n'));
  const note = '$16\r\n# Shopping\r\nmilk\r\n';
  const replies = conversation.reply(Buffer.from(`${note}$23\r\n# CPU\r\nused_cpu_sys:1\r\n\r\n`));
  expect(String(replies)).toBe(`${note}$7\r\n# CPU\r\n\r\n`);
});

slowDescribe('a stepped Redis', { timeout: 180_000 }, () => {
  it('serves ioredis in virtual time, identically for one seed', async () => {
    const db = redis('--requirepass', 'a secret', '--appendonly', 'yes');
    const first = await simulateServers({ app: program('features.mjs'), db });
    const results = JSON.parse(first.lines('app').join('\n'));
    expect(results).toMatchObject({
      anonymous: expect.stringContaining('NOAUTH'),
      popped: ['list', 'item'],
      expired: 'brief',
      isIntact: true,
      flushed: 'OK',
      info: expect.stringContaining('aof_last_bgrewrite_status:ok'),
      resp3: expect.stringMatching(/^%7.*=56\r\ntxt:# Memory.*noeviction\r\n\r\n_\r\n$/s),
      replica: '',
    });
    expect(results.random).toHaveLength(8);
    expect(results.blockedMs).toBeGreaterThanOrEqual(1_000);
    expect(results.blockedMs).toBeLessThan(1_150);
    expect(first.cluster.refusals.list()[0]?.text).toContain('the Redis command REPLICAOF');

    const second = await simulateServers({ app: program('features.mjs'), db });
    for (const id of ['app', 'db']) expect(second.cluster.log(id)).toBe(first.cluster.log(id));
  });

  it.each([
    ['kill', 'yes', true],
    ['kill', 'no', false],
    ['terminate', 'no', true],
  ] as const)('after %s with appendonly %s keeps its data: %s', async (fault, aof, isKept) => {
    const nodes = { app: program('counter.mjs'), db: redis('--appendonly', aof) };
    await simulateServers(nodes, async ({ cluster: { processes }, sleep, lines }) => {
      await sleep(500);
      await processes.pause('db');
      await sleep(50);
      const paused = lines('app');
      await sleep(500);
      expect(lines('app')).toEqual(paused);
      await processes.resume('db');
      await sleep(200);
      await processes[fault]('db');
      await sleep(50);
      const count = lines('app').length;
      expect(count).toBeGreaterThan(paused.length);
      await processes.restart('db');
      await sleep(300);
      expect(Number(lines('app')[count])).toBe(isKept ? count + 1 : 1);
    });
  });

  it('saves its data at a stop signal without the SIG prefix', async () => {
    const db = () => ({ ...redis()(), stop: { signal: 'TERM' } });
    const { lines } = await simulateServers({ db }, async ({ cluster, sleep }) => {
      await sleep(100);
      await cluster.processes.terminate('db');
    });
    expect(lines('db').join()).toContain('DB saved on disk');
  });

  it('reports a setting that Redis rejects', async () => {
    const { exits } = await simulateServers({ db: redis('--appendonly', 'maybe') });
    expect(exits[0]?.reason).toMatch(/exit code 1.*appendonly.*'yes' or 'no'/);
  });

  it.each(['process', 'thread'])('leaves nothing behind when its %s is killed', async (kind) => {
    const preload = new URL('../../../src/runtime/sim/stepped/preload/', import.meta.url);
    const { outputFiles } = buildSync({
      ...{ entryPoints: [program('orphan.ts')], bundle: true, minify: true },
      define: { 'import.meta.url': JSON.stringify(preload) },
      write: false,
      platform: 'node',
      format: 'esm',
      banner: { js: "const require = process.getBuiltinModule('module').createRequire('/');" },
    });
    const code = outputFiles[0]?.text ?? '';
    const owner =
      kind === 'thread'
        ? new Worker(new URL(`data:text/javascript,${encodeURIComponent(code)}`), { stdout: true })
        : spawn(process.execPath, ['--input-type=module', '-e', code]);
    const { uid, pid, path } = JSON.parse(String(await once(owner.stdout, 'data')));
    // A zombie has no working directory.
    const remains = (): boolean[] => [`/proc/${pid}/cwd`, dirname(path)].map(existsSync);
    const before = remains();
    if (owner instanceof Worker) await owner.terminate();
    else owner.kill('SIGKILL');
    expect(uid).toBeGreaterThan(0);
    expect(before).toEqual([true, true]);
    await expect.poll(remains, { timeout: 20_000 }).toEqual([false, false]);
  });
});
