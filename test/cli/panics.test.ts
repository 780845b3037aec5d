// A server's panic is a violation. test/docker/panics.test.ts has the run in Docker.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import {
  expectPanicKeepsData,
  PANIC_LINE,
  panicProject,
  RUN,
  SUPERVISED,
} from '../support/panic-run.ts';

const SIMULATE = `${RUN} --runtime sim`;

it('reports a panic without a restart policy, and keeps it in check and shrink', async () => {
  const { ordeal } = panicProject([]);
  for (const command of [SIMULATE, 'check latest', 'shrink latest --attempts 3']) {
    const { exitCode, stdout, stderr } = await ordeal(command);
    expect(exitCode, stdout + stderr).toBe(1);
    expect(stdout).toContain(PANIC_LINE);
  }
});

it('reports the panic of a local process, and keeps its data', () =>
  expectPanicKeepsData('process'));

it.each([
  ['panic()', '{}', PANIC_LINE],
  [
    "require('node:assert').fail('late')",
    '{}',
    'AssertionError [ERR_ASSERTION]: late (server.js:7)',
  ],
  ["console.log('late by 12 ms')", '{ patterns: [^late] }', 'late by N ms'],
  [
    "console.log('ERROR Invariant violated')",
    '{ patterns: [/invariant violated/i] }',
    'ERROR Invariant violated',
  ],
  ['panic()', '{ allow: [electionTimeout] }', undefined],
  ["{ console.log('panic: user data'); process.exit(2); }", '{}', undefined],
])('checks %s under a restart policy, with panics: %s', async (failure, panics, kind) => {
  const { ordeal } = panicProject([SUPERVISED, `panics: ${panics}`], failure);
  const { exitCode, stdout, stderr } = await ordeal(SIMULATE);
  expect(exitCode, stdout + stderr).toBe(kind === undefined ? 0 : 1);
  expect(JSON.parse(stdout).results.checkers.panic?.anomalies[0].kind).toBe(kind);
});

it.each([
  [['panics:', '  allow:', '    - fine', '    - late('], '', 'ordeal.yaml:12: panics.allow[1]'],
  [[], ' --keep-data', '--keep-data is not supported on the sim runtime'],
])('refuses %j%s', async (settings, flags, message) => {
  const { exitCode, stdout, stderr } = await panicProject(settings).ordeal(SIMULATE + flags);
  expect(exitCode).toBe(254);
  expect(stdout + stderr).toContain(message);
});

it('reports a server that aborts before it serves as an input error', async () => {
  const { folder, ordeal } = panicProject([]);
  writeFileSync(join(folder, 'server.js'), 'process.abort();');
  expect((await ordeal(SIMULATE)).exitCode).toBe(254);
});
