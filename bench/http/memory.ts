// The resident memory of a long run in real time, for both forms of HTTP client at once. Linux only.
//
//   npm run build && npx tsx bench/http/memory.ts [--minutes 20] [--rate 200] [--json FILE]
//
// Each figure is the median of a quarter of the load. The peak also covers the check and the report.

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { packageRoot } from '../../src/base/package-root.ts';
import { type Figure, report } from '../support/measure.ts';

const { values: flags } = parseArgs({
  options: {
    minutes: { type: 'string', default: '20' },
    rate: { type: 'string', default: '200' },
    json: { type: 'string' },
  },
});
const seconds = Number(flags.minutes) * 60;
const folder = mkdtempSync(join(tmpdir(), 'ordeal-memory-'));

async function measure(system: string): Promise<readonly Figure[]> {
  // The service keeps its data in memory, so it is not killed.
  const words = `run ${system} --runtime process --nemesis pause,connection --seed 1 --json --rate ${flags.rate} --time-limit ${seconds}s`;
  const child = execa(
    process.execPath,
    [join(packageRoot(), 'bin/ordeal.mjs'), ...words.split(' '), '--out', join(folder, system)],
    { cwd: import.meta.dirname, reject: false },
  );
  const samples: number[] = [];
  const { nodeChildProcess } = child;
  while (nodeChildProcess.exitCode === null && nodeChildProcess.signalCode === null) {
    const [, kiB] = /VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, 'utf8')) ?? [];
    if (kiB !== undefined) samples.push(Number(kiB) / 1_024);
    await sleep(1_000);
  }
  const { stdout } = await child;
  const { results } = JSON.parse(stdout);
  if (results === undefined) throw new Error(`the run failed: ${stdout}`);
  console.log(
    `${system}: ${results.verdict}, ${results.operations.invoked} operations, ${results.faults.length} faults`,
  );
  if (results.verdict !== 'valid') {
    console.log(results.doubts);
    process.exitCode = 1;
  }
  const figure = (name: string, values: readonly number[]): Figure => ({
    name: `${system}: ${name}`,
    unit: 'MiB',
    values,
  });
  const quarters = [1, 2, 3, 4].map((quarter) =>
    figure(
      `quarter ${quarter}`,
      samples.slice(((quarter - 1) * seconds) / 4, (quarter * seconds) / 4),
    ),
  );
  return [...quarters, figure('peak', [Math.max(...samples)])];
}

try {
  const figures = await Promise.all(['mapping', 'action'].map(measure));
  report('memory of a real run', figures.flat(), flags.json ?? null);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
