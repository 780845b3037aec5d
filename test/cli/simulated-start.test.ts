// A command waits for a node that starts slowly, but not for a mistake in a hook or a program.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { projectWith } from '../support/project-files.ts';
import { nightlyRows } from '../support/tiers.ts';
import { startOrdeal } from './support/ordeal.ts';

const RUN = 'run --runtime sim --seed 1';
const ordeal = (command: string, folder: string) => startOrdeal(command.split(' '), {}, folder);

it('the first fault waits for a member that joins late', async () => {
  const folder = projectWith({});
  cpSync(join(import.meta.dirname, 'fixtures/late-member'), folder, { recursive: true });
  const { stdout } = await ordeal(`${RUN} --rate 15 --nemesis partition --json`, folder);
  const { verdict, doubts, faults, failovers } = JSON.parse(stdout).results;
  expect([verdict, doubts]).toEqual(['valid', []]);
  expect(faults[0].injectedAt).toBeGreaterThan(6e9);
  expect(failovers).toBeGreaterThan(0);
});

it('the first start gives up on a program that always fails in the same way', async () => {
  const folder = projectWith({
    'server.cjs': "console.log('incarnation');\ntypo();",
    'ordeal.yaml':
      'systems: { store: { restartPolicy: always, node: { program: ./server.cjs, ports: [3000] } } }',
  });
  const { exitCode, stderr } = await ordeal(RUN, folder);
  expect([exitCode, stderr]).toEqual([254, expect.stringMatching(/exited during startup.*typo/)]);
  const log = readFileSync(join(folder, 'runs/latest/nodes/n1.log'), 'utf8');
  expect(log.match(/"incarnation"/g).length).toBeLessThan(10);
});

describe('a status hook that uses the port `peers`', () => {
  const FILES = {
    'server.cjs':
      "require('node:http').createServer((_, response) => response.end()).listen(3000);",
    'gate.yaml': 'name: gate\nmatrix: { systems: store, runtimes: sim, seeds: [1, 2, 3] }',
    'ordeal.config.ts': `import { defineConfig, defineSystem, httpClient, nodeProgram } from 'ordeal';
      const store = defineSystem({
        name: 'store',
        startWithin: '1h',
        node: () => ({ run: nodeProgram('./server.cjs'), ports: { client: 3000, peers: 3001 } }),
        status: async ({ url }) => ({ role: (await fetch(url('peers'))).ok ? 'up' : 'down' }),
        client: httpClient({ 'unique-ids': { generate: { post: '/id' } } }),
      });
      export default defineConfig({ systems: [store] });`,
  };
  const MESSAGE = /ordeal.config.ts:6:\d+: store: status\(\) .* 'peers' is reserved/;

  it.each([
    RUN,
    'hunt store --jobs 1',
    ...nightlyRows('sweep --runtime sim', 'validate --runtime sim'),
  ])('ends `%s`', async (command) => {
    const { exitCode, stderr } = await ordeal(command, projectWith(FILES));
    expect([exitCode, stderr]).toEqual([254, expect.stringMatching(MESSAGE)]);
  });

  it('ends a campaign at its first cell', async () => {
    const { exitCode, stdout } = await ordeal(
      'campaign gate.yaml --jobs 1 --json',
      projectWith(FILES),
    );
    expect(exitCode).toBe(254);
    expect(JSON.parse(stdout).cells).toMatchObject([
      { text: expect.stringMatching(MESSAGE) },
      { status: 'not-run' },
      { status: 'not-run' },
    ]);
  });
});
