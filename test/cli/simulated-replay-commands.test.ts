// The commands that `shrink` and `replay` print for a system from a config file.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { startOrdeal } from './support/ordeal.ts';

const CONFIG = `systems:
  wallet:
    node: { program: ./server.mjs, count: 1, ports: [8080] }
    actions:
      pay: { post: /pay }
    checks:
      never-overdrawn: { noRows: always, get: /overdrafts }
`;
const SERVER = `import { createServer } from 'node:http';
let balance = 3;
createServer((request, response) => {
  if (request.url === '/pay') balance--;
  response.setHeader('content-type', 'application/json').end(balance < 0 ? '[1]' : '[]');
}).listen(8080, '0.0.0.0');
`;
const folder = temporaryFolder('replay-commands');
const config = ['--config', 'my wallet.yaml'];
const ordeal = (...words: string[]) => startOrdeal([...words, '--out', 'my runs'], {}, folder);

beforeAll(async () => {
  writeFileSync(join(folder, 'my wallet.yaml'), CONFIG);
  writeFileSync(join(folder, 'server.mjs'), SERVER);
  writeFileSync(join(folder, 'package.json'), '{}');
  const flags = '--runtime sim --nemesis none --time-limit 1s --rate 10 --seed 1'.split(' ');
  expect(await ordeal('run', ...config, ...flags)).toMatchObject({ exitCode: 1 });
});

it('replay suggests the config that the run used', async () => {
  const { exitCode, stderr } = await ordeal('replay', 'latest');
  expect(exitCode).toBe(254);
  expect(stderr).toContain("--config 'my wallet.yaml'");
});

it('replay --json exits 0 for a matching invalid run, and warns', async () => {
  const { exitCode, stdout, stderr } = await ordeal('replay', 'latest', ...config, '--json');
  expect(exitCode).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject({ exitCode: 0, results: { verdict: 'invalid' } });
  expect(stderr).toContain('the replay is invalid, but --json exits 0');
});

it('the Repeat line of shrink replays the shrunk run', async () => {
  const shrunk = await ordeal('shrink', 'latest', ...config, '--attempts', '1', '--jobs', '1');
  const printed = /^Repeat +npx --no ordeal (.*)$/m.exec(shrunk.stdout)?.[1];
  const words = await execa('sh', ['-c', `printf '%s\\n' ${printed}`], { lines: true });
  const { exitCode, stdout } = await ordeal(...words.stdout);
  expect(exitCode).toBe(1);
  expect(stdout).toContain('byte for byte');
  expect(stdout).toMatch(/Repeat .*--config 'my wallet.yaml'/);
});
