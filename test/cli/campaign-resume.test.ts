// A campaign resumes only on the software that it has tested.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { startOrdeal } from './support/ordeal.ts';

const CONFIG = `systems:
  kv:
    node: { program: ./server.cjs, count: 1, ports: [3000] }
    client:
      http:
        register:
          read: { get: "/{key}", value: $.value }
          write: { put: "/{key}/{value}" }
`;
const CAMPAIGN = `name: x
matrix: { systems: kv, nemeses: none, runtimes: sim, seeds: 1, timeLimit: 2s }
`;

const SERVER = `const mode = require('node:fs').readFileSync(__dirname + '/rules/mode.txt', 'utf8');
const values = {};
require('node:http').createServer(({ url }, response) => {
  const [, key, value] = url.split('/');
  if (value && mode !== 'drop') values[key] = Number(value);
  response.setHeader('content-type', 'application/json');
  response.end(JSON.stringify({ value: values[key] ?? null }));
}).listen(3000);
`;

it('keeps its results until the program changes', { timeout: 120_000 }, async () => {
  const folder = temporaryFolder('resume');
  const write = (name, text) => writeFileSync(join(folder, name), text);
  const words = 'campaign campaign.yaml --resume --reporter junit=junit.xml,html=page.html';
  const resume = (...flags) => startOrdeal([...words.split(' '), '--json', ...flags], {}, folder);
  write('package.json', '{}');
  write('ordeal.yaml', CONFIG);
  write('campaign.yaml', CAMPAIGN);
  write('server.cjs', SERVER);
  // Neither file is output, although a search writes a coverage.json, and `tee` an empty file.
  mkdirSync(join(folder, 'rules'));
  write('rules/coverage.json', '{ "totals": {} }');
  write('rules/mode.txt', '');
  expect((await resume()).exitCode).toBe(0);

  write('notes.md', 'A note.');
  expect((await resume('--accept-changes')).stderr).toContain('its results for 1 of 1 cell');

  write('campaign.yaml', `# A comment.\n${CAMPAIGN}`);
  const unchanged = await resume();
  expect(unchanged.stderr).toContain('1 of 1 cell done');
  expect(JSON.parse(unchanged.stdout).cells[0].warnings).toContainEqual({
    code: 'software-changed',
    text: '--accept-changes kept earlier results, although notes.md changed',
  });

  write('rules/mode.txt', 'drop');
  const changed = await resume();
  expect(changed.stderr).toContain(': rules/mode.txt changed; starting a new campaign');
  expect(changed.exitCode).toBe(1);
});
