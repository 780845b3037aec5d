// Runs a tier in two lanes. Tests with real clusters mostly wait, so the tests that only compute run
// beside them, on half of the processors.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { describeSlowest, type FileResult, passedFiles, readResults } from './reports.ts';
import { testFiles } from './tier-files.ts';

const REPORTER = './scripts/testing/timed-reporter.ts';

export interface TierRun {
  readonly tier: 'full' | 'nightly';
  readonly files: readonly string[];
  /** The directory in which to keep a JSON report of each lane. */
  readonly reports: string | undefined;
  readonly env?: Readonly<Record<string, string>>;
}

export interface TierResult {
  readonly hasPassed: boolean;
  readonly results: readonly FileResult[];
}

export async function runLanes({ tier, files, reports, env }: TierRun): Promise<TierResult> {
  const directory = reports ?? mkdtempSync(join(tmpdir(), 'ordeal-tests-'));
  mkdirSync(directory, { recursive: true });
  const excluded = JSON.stringify(testFiles().filter((path) => !files.includes(path)));

  /** Runs these projects of vitest.config.ts, and resolves to whether they passed. */
  async function runLane(projects: readonly string[], workers?: number): Promise<boolean> {
    const report = join(directory, `${tier}-${projects[0]}.json`);
    // A lane that crashes must not be represented by the report of an earlier run.
    writeFileSync(report, '');
    const words = [
      ...['run', `--mode=${tier}`, ...projects.map((name) => `--project=${name}`)],
      ...['--reporter=default', `--reporter=${REPORTER}`, `--outputFile.json=${report}`],
      // A slice may have no file for one of the lanes.
      ...(tier === 'nightly' ? ['--passWithNoTests'] : []),
    ];
    const { failed } = await execa('vitest', words, {
      env: {
        ...env,
        ORDEAL_TEST_EXCLUDE: excluded,
        ...(workers !== undefined && { VITEST_MAX_WORKERS: String(workers) }),
      },
      preferLocal: true,
      reject: false,
      buffer: false,
      // Through a pipe, so that the two lanes do not both redraw the terminal.
      stdout: ['pipe', 'inherit'],
      stderr: ['pipe', 'inherit'],
    });
    console.log(`${projects.join(', ')}: ${failed ? 'failed' : 'passed'}`);
    return !failed;
  }

  try {
    const passed = await Promise.all([
      runLane(['clusters', 'browser']),
      runLane(['computed', 'commands'], Math.max(1, Math.floor(availableParallelism() / 2))),
    ]);
    const results = readResults(directory, tier);
    console.log(describeSlowest(results));
    const complete = passedFiles(results);
    const others = files.filter((path) => !complete.includes(path));
    for (const path of others) console.error(`failed, skipped or not run: ${path}`);
    const maySkip = tier === 'full' && !process.env['CI'];
    return { hasPassed: passed.every(Boolean) && (maySkip || others.length === 0), results };
  } finally {
    if (reports === undefined) rmSync(directory, { recursive: true });
  }
}
