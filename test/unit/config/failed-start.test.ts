// The messages about a server that keeps exiting at its start.

import { expect, it } from 'vitest';
import { plainProgress } from '../../../src/cli/run/plain-progress.ts';
import { explainStart } from '../../../src/config/explain-start.ts';

it.each([
  ['==> No private IPv4 address found', /198\.18\.0\.0\/15.*ORDEAL_SUBNET_RANGE.*ipv4_address/],
  ...[
    'Error: /Users/ann/app/node_modules/bcrypt/bcrypt_lib.node: invalid ELF header',
    "Error: Cannot find module '@node-rs/argon2-linux-arm64-gnu'",
    "Error: Cannot find module '../build/Release/sharp-linux-x64.node'",
    'Error: Cannot find native binding.',
    'Error: No native build was found for platform=linux arch=arm64',
    'Error: Could not load the "sharp" module using the linux-arm64 runtime',
  ].map((line) => [line, /native add-on.*macOS: use a Dockerfile that runs npm ci/]),
  ["Error: Cannot find module '/opt/linux-x64/server.js'", /check its command/],
  ['Error: libpq.so.5: cannot open shared object file', /failed with this error/],
  ['unknown flag', /check its command/],
])('gives a remedy for %s', async (line, remedy) => {
  const { hint } = await explainStart(
    { definition: { name: 'store' }, folder: '/', shapeOf: () => ({ place: 'compose.yaml' }) },
    { statuses: new Map(), exits: [{ node: 'n1', reason: `exited with code 1: ${line}` }] },
  );
  expect(hint).toMatch(remedy);
});

it('prints a repeated exit once during the start, and every time afterwards', () => {
  const lines = [];
  const progress = plainProgress((line) => lines.push(line));
  const linesFor = (phase) => {
    progress.phase(phase, 'done');
    for (const node of ['n1', 'n2', 'n1']) progress.nodeExit({ node, reason: 'code 1' });
    return lines.splice(0).length;
  };
  expect([linesFor('start'), linesFor('main')]).toEqual([2, 3]);
});
