// Runs tiers in two lanes. Tests with real clusters mostly wait, so the tests that only compute run
// beside them, on half of the processors. The lane that finishes first runs the browser tests.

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
  readonly env?: Readonly<Record<string, string>>;
}

export interface TierResult {
  readonly hasPassed: boolean;
  readonly results: readonly FileResult[];
}

/** One call of vitest, for some projects of vitest.config.ts. */
interface Job extends TierRun {
  readonly projects: readonly string[];
  readonly workers?: number;
}

/** `reports` is the directory in which to keep the JSON reports. */
export async function runLanes(runs: readonly TierRun[], reports?: string): Promise<TierResult> {
  const directory = reports ?? mkdtempSync(join(tmpdir(), 'ordeal-tests-'));
  mkdirSync(directory, { recursive: true });
  const workers = Math.max(1, Math.floor(availableParallelism() / 2));
  const shared: Job[] = runs.map((run) => ({ ...run, projects: ['browser'], workers }));
  const passed: boolean[] = [];

  async function runLane(own: Job[]): Promise<void> {
    const next = (): Job | undefined => own.shift() ?? shared.shift();
    for (let job = next(); job !== undefined; job = next()) {
      passed.push(await runJob(job, directory));
    }
  }

  try {
    await Promise.all([
      runLane(runs.map((run) => ({ ...run, projects: ['clusters'] }))),
      runLane(runs.map((run) => ({ ...run, projects: ['computed', 'commands'], workers }))),
    ]);
    const results = runs.flatMap(({ tier }) => readResults(directory, tier));
    console.log(describeSlowest(results));
    const complete = passedFiles(results);
    for (const { tier, files } of runs) {
      const others = files.filter((path) => !complete.includes(path));
      for (const path of others) console.error(`failed, skipped or not run: ${path}`);
      const maySkip = tier === 'full' && !process.env['CI'];
      passed.push(maySkip || others.length === 0);
    }
    return { hasPassed: passed.every(Boolean), results };
  } finally {
    if (reports === undefined) rmSync(directory, { recursive: true });
  }
}

/** Resolves to whether the job's tests passed. */
async function runJob(job: Job, directory: string): Promise<boolean> {
  const { tier, files, env, projects, workers } = job;
  const report = join(directory, `${tier}-${projects[0]}.json`);
  // A job that crashes must not be represented by the report of an earlier run.
  writeFileSync(report, '');
  const words = [
    ...['run', `--mode=${tier}`, ...projects.map((name) => `--project=${name}`)],
    ...['--reporter=default', `--reporter=${REPORTER}`, `--outputFile.json=${report}`],
    // A slice may have no file for some projects.
    ...(tier === 'nightly' ? ['--passWithNoTests'] : []),
  ];
  const { failed } = await execa('vitest', words, {
    env: {
      ...env,
      ORDEAL_TEST_EXCLUDE: JSON.stringify(testFiles().filter((path) => !files.includes(path))),
      ...(workers !== undefined && { VITEST_MAX_WORKERS: String(workers) }),
    },
    preferLocal: true,
    reject: false,
    buffer: false,
    // Through a pipe, so that the two lanes do not both redraw the terminal.
    stdout: ['pipe', 'inherit'],
    stderr: ['pipe', 'inherit'],
  });
  console.log(`${tier} tier, ${projects.join(', ')}: ${failed ? 'failed' : 'passed'}`);
  return !failed;
}
