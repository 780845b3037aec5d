// Runs the soak store once through the built command, and measures the whole process.

import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import type { RunResults } from '../../src/results/run.ts';

const CONFIG = fileURLToPath(new URL('ordeal.config.ts', import.meta.url));

export interface MeasuredRun {
  readonly results: RunResults;
  /** The terminal report. */
  readonly output: string;
  readonly cpuSeconds: number;
  readonly peakMiB: number;
}

/** `tree` is a built checkout. Throws unless the run ends with a verdict and an HTML report. */
export async function measureRun(tree: string, flags: readonly string[]): Promise<MeasuredRun> {
  const out = mkdtempSync(join(tmpdir(), 'ordeal-bench-soak-'));
  try {
    const usage = join(out, 'usage');
    const { exitCode, shortMessage, stdout, stderr } = await execa(
      '/usr/bin/time',
      [
        ...['--quiet', '--format', '%U %S %M', '--output', usage],
        ...[process.execPath, join(tree, 'dist', 'cli.mjs'), 'run', '--config', CONFIG],
        ...['--runtime', 'sim', '--nemesis', 'kill,partition', '--out', out, ...flags],
      ],
      { reject: false },
    );
    if (exitCode === undefined || exitCode > 2 || !existsSync(join(out, 'latest', 'report.html'))) {
      throw new Error(`${shortMessage ?? 'the run wrote no report'}\n${stderr.slice(-2_000)}`);
    }
    const [user = 0, system = 0, peakKiB = 0] = readFileSync(usage, 'utf8').split(' ').map(Number);
    return {
      results: JSON.parse(readFileSync(join(out, 'latest', 'results.json'), 'utf8')) as RunResults,
      output: stdout,
      cpuSeconds: user + system,
      peakMiB: peakKiB / 1_024,
    };
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}
