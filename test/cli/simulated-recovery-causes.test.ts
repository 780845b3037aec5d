// A known entry accepts one cause of a failed start, although the server's last line is always the same.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { projectWith } from '../support/project-files.ts';
import { startOrdeal } from './support/ordeal.ts';

const SERVER = `
const fs = require('node:fs');
const marker = process.env.DATA_DIR + '/started';
const causes = { epoch: 'the epoch file is empty', log: 'the log is corrupt: committed entries are missing' };
if (fs.existsSync(marker)) {
  console.error('ERROR ' + causes[process.env.CAUSE]);
  console.error('ERROR the server stops with code 1');
  process.exit(1);
}
fs.writeFileSync(marker, '');
require('node:http').createServer((_, response) => response.end()).listen(3000);`;

const CONFIG = `systems:
  store:
    options: [{ name: cause, summary: why a restart fails, default: epoch, choices: [epoch, log] }]
    recoverWithin: 5s
    node:
      program: ./server.js
      count: 1
      ports: [3000]
      environment: { DATA_DIR: "{data}", CAUSE: "{options.cause}" }
`;
const PLAN = [{ id: 'f1', kind: 'kill', at: 1_000, until: 2_000, targets: { select: 'all' } }];
const RUN = `run --runtime sim --plan ${JSON.stringify(PLAN)} --time-limit 4s --rate 10 --seed 1`;
const EPOCH = 'crash/ERROR the epoch file is empty';
const LOG = 'crash/ERROR the log is corrupt: committed entries are missing';

it.each([
  { cause: 'epoch', signature: EPOCH, id: EPOCH, exitCode: 0, isBroad: false },
  { cause: 'log', signature: EPOCH, id: LOG, exitCode: 1, isBroad: false },
  {
    cause: 'log',
    signature: 'crash/ERROR the server stops with code N',
    id: LOG,
    exitCode: 0,
    isBroad: true,
  },
])(
  'with the cause $cause, an entry for $signature gives exit code $exitCode',
  { timeout: 120_000 },
  async ({ cause, signature, id, exitCode, isBroad }) => {
    const folder = projectWith({ 'server.js': SERVER, 'ordeal.yaml': CONFIG });
    const reasons = ['final-reads-failed', 'node-exited'];
    const known = [{ signature, reason: 'tracked', expires: '2999-01-01', reasons }];
    writeFileSync(join(folder, 'known.json'), JSON.stringify({ known }));
    const words = `${RUN} --option cause=${cause} --known known.json`.split(' ');
    const { stdout, stderr, ...run } = await startOrdeal(words, {}, folder);
    const output = `${stdout}${stderr}`.replace(/\s+/g, ' ');
    expect(run.exitCode, output).toBe(exitCode);
    expect(output).toContain(id);
    expect(output).toContain(`n1 crashed: ${id.replace('crash/', '')}`);
    expect(output.includes(`is broad, and accepted ${id}`)).toBe(isBroad);
  },
);
