// How much later than planned faults begin in containers, over several runs with the default
// faults: on the machine as it is, or with some of its cores kept busy besides.
//
//   npm run build && npx tsx bench/runtimes/lateness.ts [--runs 20] [--seed 1] [--busy 0]

import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { packageRoot } from '../../src/base/package-root.ts';
import type { RunResults } from '../../src/run/types.ts';
import { quantile } from '../support/measure.ts';

const { values: flags } = parseArgs({
  options: {
    runs: { type: 'string', default: '20' },
    seed: { type: 'string', default: '1' },
    busy: { type: 'string', default: '0' },
  },
});
const first = Number(flags.seed);

/** Milliseconds, of all faults. */
const lags: number[] = [];
const spinning: readonly ChildProcess[] = Array.from({ length: Number(flags.busy) }, () =>
  spawn(process.execPath, ['-e', 'for (;;);'], { stdio: 'ignore' }),
);
try {
  for (let seed = first; seed < first + Number(flags.runs); seed++) {
    const { verdict, faults } = await run(seed);
    const here = faults.map(lagMs);
    lags.push(...here);
    const list = faults.map(({ kind }, index) => `${kind} ${here[index]?.toFixed(0)}`).join(', ');
    process.stdout.write(`seed ${seed}: ${verdict}; ${list}\n`);
  }
} finally {
  for (const each of spinning) each.kill();
}
const [median, ninth, longest] = [0.5, 0.9, 1].map((part) => quantile(lags, part).toFixed(0));
process.stdout.write(
  `${lags.length} faults: median ${median} ms late, nine of ten at most ${ninth} ms, longest ${longest} ms\n`,
);

async function run(seed: number): Promise<RunResults> {
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-lateness-'));
  const words = ['run', 'raft-kv', '--runtime', 'docker', '--time-limit', '15s'];
  const place = ['--seed', String(seed), '--out', folder];
  const command = join(packageRoot(), 'dist/cli.mjs');
  const { stderr } = await execa('node', [command, ...words, ...place], { reject: false });
  try {
    return JSON.parse(readFileSync(join(folder, 'latest/results.json'), 'utf8')) as RunResults;
  } catch (error) {
    throw new Error(`seed ${seed}: ${stderr}`, { cause: error });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function lagMs({ injectedAt, planned }: RunResults['faults'][number]): number {
  return planned === undefined ? 0 : (injectedAt - planned.at) / 1e6;
}
