// Runs the full test tier in two lanes. Tests with real clusters mostly wait, so the tests that only
// compute run beside them, on half of the processors.
//
// Usage: run-full-tier.mjs [DIRECTORY]. With a directory, each lane writes a JSON report into it.
// If it holds the fast tier's report, fast.json, files that would only be repeated are left out.
import { readFileSync, statSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { execa } from 'execa';
import { tsImport } from 'tsx/esm/api';

const [reports] = process.argv.slice(2);
const half = Math.max(1, Math.floor(availableParallelism() / 2));
process.env['ORDEAL_TEST_EXCLUDE'] = JSON.stringify(await alreadyPassed());

const passed = await Promise.all([
  runLane(['clusters', 'browser'], {}),
  runLane(['computed', 'commands'], { VITEST_MAX_WORKERS: String(half) }),
]);
process.exitCode = passed.every(Boolean) ? 0 : 1;

async function alreadyPassed() {
  const path = reports === undefined ? null : join(reports, 'fast.json');
  if (path === null || !statSync(path, { throwIfNoEntry: false })?.size) return [];
  const { repeatedFiles } = await tsImport('../test/support/repeated-files.ts', import.meta.url);
  return repeatedFiles(JSON.parse(readFileSync(path, 'utf8')));
}

/** Runs these projects of vitest.config.ts, and resolves to whether they passed. */
async function runLane(projects, env) {
  const words = ['run', '--mode=full', ...projects.map((name) => `--project=${name}`)];
  if (reports !== undefined) {
    const path = join(reports, `${projects[0]}.json`);
    words.push('--reporter=default', '--reporter=json', `--outputFile.json=${path}`);
  }
  // Through a pipe, so that the two lanes do not both redraw the terminal.
  const output = ['pipe', 'inherit'];
  const options = { env, preferLocal: true, reject: false, buffer: false };
  const { failed } = await execa('vitest', words, { ...options, stdout: output, stderr: output });
  process.stdout.write(`${projects.join(' and ')}: ${failed ? 'failed' : 'passed'}\n`);
  return !failed;
}
