// The CPU time of `shrink` and `explain` for a failure that a hunt finds, as a multiple of one run: a
// replay of that failure. It includes child processes, and needs Linux.
//
//   npm run build && node --import tsx bench/node-simulation/to-the-line.ts PROJECT SYSTEM [SEED]

import { spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { ruleDetails } from '../../src/report/failure/anomaly-details.ts';
import { codeAccountOf } from '../../src/report/failure/call-sites.ts';
import { signatureOf } from '../../src/run/findings/signature.ts';
import { findRun, readStoredRun } from '../../src/run/stored/stored-run.ts';
import { anomaliesOf, underlyingSignature } from '../../src/search/call-sites/requests.ts';
import { childCpuSeconds } from '../support/processor-time.ts';

const [project = '.', system = '', firstSeed = '1'] = process.argv.slice(2);
const out = mkdtempSync(join(tmpdir(), 'to-the-line-'));
const command = join(import.meta.dirname, '../../bin/ordeal.mjs');

function ordeal(...words: string[]) {
  const before = childCpuSeconds();
  const { stdout, status } = spawnSync(
    process.execPath,
    [command, ...words, '--out', out, '--json'],
    {
      cwd: project,
      encoding: 'utf8',
      maxBuffer: 2 ** 28,
    },
  );
  if (status === null || status > 2) throw new Error(`${words[0]} failed: ${stdout}`);
  return { status, result: JSON.parse(stdout), seconds: childCpuSeconds() - before };
}

/** Continues until a business rule is violated. */
function hunt(seed: number): string {
  const { status } = ordeal(
    'hunt',
    system,
    ...`--seed ${seed} --time 30m --jobs 1 --bail`.split(' '),
  );
  if (status === 0) throw new Error('the hunt found no failure');
  const { directory, test, results } = readStoredRun(findRun(out, 'latest'));
  const signature = (results && signatureOf(results)) ?? 'unknown';
  console.log(`seed ${test.spec.seed}: ${signature}, ${directory}`);
  const breaksRule =
    results && anomaliesOf(results, underlyingSignature(results, signature)).some(ruleDetails);
  return breaksRule ? directory : hunt(test.spec.seed + 1);
}

const failure = hunt(Number(firstSeed));
const run = ordeal('replay', failure);
const report = (name: string, { seconds }: { seconds: number }): void =>
  console.log(`${name.padEnd(20)} ${seconds.toFixed(1)} s  ${(seconds / run.seconds).toFixed(1)}×`);
report('one run', run);

const shrink = ordeal('shrink', failure);
const shrunk = resolve(project, shrink.result.directory);
const { script, plan } = readStoredRun(shrunk).test.spec;
report('shrink', shrink);
console.log(`  requests: ${script?.main.length}, faults: ${plan?.length}`);

for (const [name, directory] of Object.entries({ shrunk, original: failure })) {
  const explain = ordeal('explain', directory);
  const { origin, results } = explain.result;
  const code = origin === null ? null : codeAccountOf(origin, results.faults);
  report(`explain, ${name}`, explain);
  console.log(`  ${code?.title ?? 'no line'}`);
  for (const { text } of code?.steps ?? []) console.log(`  ${text}`);
}
