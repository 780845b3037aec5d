// The verdicts of simulated Node.js programs that misbehave, and the nemeses that act on machines.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { scaledRows } from '../support/tiers.ts';
import { ordeal } from './support/ordeal.ts';

const folder = temporaryFolder('simulated-programs');
const config = join(folder, 'ordeal.config.ts');

writeFileSync(join(folder, 'addon.node'), '');
writeFileSync(
  join(folder, 'server.cjs'),
  `const { ID, MISTAKE } = process.env;
const spawn = () => require('node:child_process').execSync('true');
if (ID === 'n2') {
  if (MISTAKE === 'uncaught') spawn();
  if (MISTAKE === 'caught') try { spawn(); } catch {}
  if (MISTAKE === 'addon') try { require('./addon.node'); } catch {}
  if (MISTAKE === 'loop') setTimeout(() => { for (;;); }, 1500);
}
require('node:http').createServer((_, response) => response.end(crypto.randomUUID())).listen(3000);`,
);
writeFileSync(
  config,
  `import { defineConfig, defineSystem, nodeProgram } from 'ordeal';
const voters = new Set(['n1', 'n2']);
export default defineConfig({ systems: [defineSystem({
  name: 'ids',
  nodes: 2,
  options: [{ name: 'mistake', summary: 'what n2 does', default: 'none' }],
  node: ({ id, options, version }) => ({
    run: nodeProgram('./server.cjs'),
    env: { ID: id, MISTAKE: options.mistake, VERSION: version ?? 'v1' },
    ports: { http: 3000 },
  }),
  versions: [{ name: 'v1' }, { name: 'v2' }],
  membership: {
    members: () => [...voters],
    promote: (_, node) => void voters.add(node),
    remove: (_, node) => void voters.delete(node),
  },
  nemeses: [{ name: 'poke', inject: async ({ url }) => (await fetch(url('http'))).text() }],
  workloads: ['unique-ids'],
  client: ({ url }) => ({
    'unique-ids': { generate: async ({ signal }) => (await fetch(url('http'), { signal })).text() },
  }),
})] });`,
);

const run = (words, env = {}) =>
  ordeal(
    [
      ...['run', '--config', config, '--runtime', 'sim', '--seed', '1', '--rate', '10'],
      ...['--out', join(folder, 'runs'), '--json', ...words.split(' ')],
    ],
    { env },
  );
const withMistake = (name, nemesis = 'none', env = {}) =>
  run(`--time-limit 2s --nemesis ${nemesis} --option mistake=${name}`, env);

it('names a refusal that keeps a node from starting', async () => {
  const { exitCode, stderr } = await withMistake('uncaught');
  expect(stderr).toMatch(/n2: the simulator refused child_process.*--runtime process or docker/s);
  expect(exitCode).toBe(254);
});

it.each(['GET', 'POST'])('names a refusal that fails the first %s request', async (method) => {
  writeFileSync(
    join(folder, 'late.cjs'),
    `require('http').createServer((request, response) => {
      if (request.method !== '${method}') return response.end('[]');
      try { require('dgram').createSocket('udp4'); } catch { response.writeHead(500).end(); }
    }).listen(3000);`,
  );
  const app = { image: 'node', command: 'node /app/late.cjs', volumes: ['.:/app'], expose: [3000] };
  const late = {
    compose: { services: { app } },
    actions: { add: { post: '/items', body: { id: '{id}' } } },
    checks: { kept: { exactlyOnce: 'add', get: '/items', value: '$[*]' } },
  };
  const file = join(folder, 'late.yaml');
  writeFileSync(file, JSON.stringify({ systems: { late } }));
  const flags = ['--runtime', 'sim', '--seed', '1', '--out', join(folder, 'runs')];
  const { exitCode, stderr } = await ordeal(['run', '--config', file, ...flags]);
  expect(stderr).toMatch(/refused UDP \(dgram\), used by late.cjs; turn off/);
  expect(exitCode).toBe(254);
});

it('is unknown if the program catches a refusal', async () => {
  const { exitCode, stdout } = await withMistake('caught');
  expect(JSON.parse(stdout).results.doubts).toEqual([
    {
      code: 'not-simulated',
      text: expect.stringContaining('n2: the simulator refused child_process'),
    },
  ]);
  expect(exitCode).toBe(2);
});

it('records a native add-on that the program works without', async () => {
  const { exitCode, stdout } = await withMistake('addon');
  expect(JSON.parse(stdout).results.refusals).toEqual([expect.stringContaining('addon.node')]);
  expect(exitCode).toBe(0);
});

it('reports an endless loop as unknown, and not as a liveness violation', async () => {
  const { exitCode, stdout } = await withMistake('loop', 'pause', {
    ORDEAL_SIM_TURN_LIMIT_MS: '3000',
  });
  expect(JSON.parse(stdout).results.doubts).toContainEqual({
    code: 'node-stuck',
    endedRun: true,
    text: expect.stringMatching(/^n2 is stuck/),
  });
  expect(exitCode).toBe(2);
});

it.each(scaledRows(['clock,cpu,poke', 'kill,pause,restart', 'memory', 'upgrade,membership']))(
  'injects %s with evidence',
  async (nemeses) => {
    const { stdout } = await run(`--time-limit 15s --nemesis ${nemeses}`);
    const { verdict, doubts, faults, operations } = JSON.parse(stdout).results;
    expect({ verdict, doubts }).toEqual({ verdict: 'valid', doubts: [] });
    expect(new Set(faults.map(({ kind }) => kind)).size).toBe(nemeses.split(',').length);
    expect(operations.ok).toBeGreaterThan(20);
  },
);
