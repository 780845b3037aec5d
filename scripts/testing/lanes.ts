// Runs test files in two lanes: those with real clusters one at a time, and the others beside them,
// on half of the processors.

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { onDisk } from '../../test/support/imports.ts';
import type { Task } from './durations.ts';
import { LANES, type Lane, laneOf } from './file-groups.ts';
import { type FileResult, readResults } from './reports.ts';

const REPORTER = './scripts/testing/timed-reporter.ts';

export interface LanesResult {
  /** False if vitest failed, which it can do without a failed test. */
  readonly hasPassed: boolean;
  readonly results: readonly FileResult[];
}

/** Writes the JSON reports of vitest into the directory `reports`. */
export async function runLanes(tasks: readonly Task[], reports: string): Promise<LanesResult> {
  mkdirSync(reports, { recursive: true });
  // The jobs share one `npm pack`; see test/support/tarball.ts.
  const tarball = resolve(reports, 'tarball.cache');
  rmSync(tarball, { force: true });
  process.env['ORDEAL_TEST_TARBALL'] = tarball;
  const jobs: LanesResult[] = [];
  await Promise.all(
    LANES.map(async (lane) => {
      for (const tier of ['full', 'nightly'] as const) {
        const own = tasks.filter((task) => task.tier === tier && laneOf(task.path) === lane);
        if (own.length > 0) jobs.push(await runVitest(own, tier, lane, reports));
      }
    }),
  );
  return {
    hasPassed: jobs.every(({ hasPassed }) => hasPassed),
    results: jobs.flatMap(({ results }) => results),
  };
}

async function runVitest(
  tasks: readonly Task[],
  tier: Task['tier'],
  lane: Lane,
  reports: string,
): Promise<LanesResult> {
  const name = `${tier}-${lane}`;
  const report = join(reports, `${name}.json`);
  // A job that crashes must not be represented by the report of an earlier run.
  writeFileSync(report, '');
  const words = [
    ...['run', `--mode=${tier}`, ...tasks.map(({ path }) => path)],
    ...['--reporter=default', `--reporter=${REPORTER}`, `--outputFile.json=${report}`],
  ];
  const titles = Object.fromEntries(tasks.map(({ path, titles }) => [onDisk(path), titles]));
  const workers = Math.max(1, Math.floor(availableParallelism() / 2));
  const { failed } = await execa('vitest', words, {
    env: {
      ORDEAL_TEST_TITLES: JSON.stringify(titles),
      ...(lane === 'computed' && { VITEST_MAX_WORKERS: String(workers) }),
    },
    preferLocal: true,
    reject: false,
    buffer: false,
    // Through a pipe, so that the two lanes do not both redraw the terminal.
    stdout: ['pipe', 'inherit'],
    stderr: ['pipe', 'inherit'],
  });
  console.log(`${tier} tier, ${lane}: ${failed ? 'failed' : 'passed'}`);
  return { hasPassed: !failed, results: readResults(reports, name) };
}
