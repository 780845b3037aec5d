// Whole runs by clients that nobody had to write: ready ones, with databases that are run another
// way than those that come with Ordeal, and one by mapping.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readHistoryFile } from '../../../src/history/jsonl.ts';
import { readyClient, readyClients } from '../../../src/library/ordeal.ts';
import { loadSuite } from '../../../src/registry/suites.ts';
import { root } from '../../support/imports.ts';
import { isThere } from '../../support/requirements.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { ordeal } from '../support/ordeal.ts';

const runs = temporaryFolder('cli');
const config = join(root, 'test/cli/fixtures/clients/ordeal.config.ts');
const programs = {
  etcd: 'etcd',
  postgresql: '/usr/lib/postgresql/15/bin/postgres',
  redis: 'redis-server',
  'unrelated-redis': 'redis-server',
  store: 'node',
};

it.each(Object.entries(programs))('%s', async (name, program) => {
  if (!isThere(program, `the client for ${name}`)) return;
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
  const { exitCode, stderr } = await ordeal(['run', `my-${name}`, ...words, '--out', runs]);
  expect(exitCode, stderr).toBe(0);
});

it('the Redis client follows the redirections of a cluster', async () => {
  if (!isThere('redis-server', 'the client for redis')) return;
  const words = 'run my-redis-cluster --runtime process --nemesis none --time-limit 2s --json';
  const rest = ['--nodes', '3', '--workload', 'register', '--config', config, '--out', runs];
  const { stdout, stderr } = await ordeal([...words.split(' '), ...rest]);
  const { verdict, directory } = JSON.parse(stdout);
  expect(verdict, stderr).toBe('valid');
  const history = readHistoryFile(join(directory, 'history.jsonl'));
  expect(history.filter(({ error }) => error && error.code !== 'precondition')).toEqual([]);
  const written = history.filter(({ type, f }) => type === 'ok' && f === 'write');
  expect(new Set(written.map(({ key }) => key)).size).toBeGreaterThan(2);
  const owners = (...keys: string[]) =>
    new Set(written.filter(({ key }) => keys.includes(key)).map(({ node }) => node)).size;
  expect(owners('k1', 'k3', 'k5')).toBe(1);
  expect(owners('k1', 'k2', 'k4')).toBeGreaterThan(1);
});

it('a Redis Cluster loses the writes of an isolated primary', async () => {
  if (!isThere('redis-server', 'the client for redis')) return;
  const words =
    'run my-redis-cluster --runtime process --nemesis partition --time-limit 18s --seed 1 --json';
  const { stdout, stderr } = await ordeal([...words.split(' '), '--config', config, '--out', runs]);
  const { verdict, directory } = JSON.parse(stdout);
  expect(verdict, stderr).toBe('invalid');
  expect(stdout).toContain('lost-element');
  const { topology, faults } = JSON.parse(readFileSync(join(directory, 'results.json'), 'utf8'));
  expect(topology).toMatchObject({
    kind: 'sharded',
    source: 'status',
    leaders: { length: 3 },
    group: { length: 2 },
  });
  const [{ injectedAt, healedAt }] = faults;
  const writers = readHistoryFile(join(directory, 'history.jsonl'))
    .filter(
      ({ type, f, time }) => type === 'ok' && f === 'add' && time > injectedAt && time < healedAt,
    )
    .map(({ node }) => node);
  expect(writers).toEqual(expect.arrayContaining(topology.group));
});

it('a connection that is used on after an info is seen, where clients are watched', async () => {
  const words = 'run my-pool --runtime process --nemesis none --concurrency 1 --time-limit 4s';
  const rest = ['--watch-clients', '--seed', '1', '--config', config, '--out', runs];
  const { exitCode, stdout, stderr } = await ordeal([...words.split(' '), ...rest]);
  expect(exitCode, stderr).toBe(2);
  expect(stdout).toMatch(/client-went-on: process 0 was still sending \S+ after its write ended/);
});

it('of several systems one has to be named', async () => {
  const { exitCode, stderr } = await ordeal(['validate', '--config', config]);
  expect(exitCode).toBe(254);
  expect(stderr).toContain('valid values: my-etcd, my-redis,');
});

// The other clients offer more than their suites. server-drivers.test.ts compares all with their drivers.
it.each(['etcd', 'postgresql', 'redis'])('%s says what its database has', async (name) => {
  const ready = readyClients.get(name);
  const { config } = await loadSuite(name);
  const [system] = config.systems;
  expect(system?.workloads).toEqual(expect.arrayContaining([...ready.workloads]));
  expect(system?.packages ?? []).toEqual(ready.packages);
  expect(system?.clock !== undefined).toBe(ready.tellsTime === true);
  const options = (system?.options ?? []).map((option) => option.name);
  const names = [...options, ...Object.keys(ready.settings), 'maintenance'];
  expect(names).toEqual(expect.arrayContaining(Object.keys(ready.options ?? {})));
});

it('a word that names none is refused', () => {
  expect(readyClient('redsi').check?.(null as never)).toEqual({
    ...{ field: 'redsi', message: "unknown bundled client 'redsi'" },
    hint: 'did you mean redis?',
  });
});
