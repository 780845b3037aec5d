// Runs the `ordeal` binary in a copy of a project of this folder.

import { chmodSync, cpSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import type { RunResults } from '../../src/results/run.ts';
import type { SweepResults } from '../../src/sweep/types.ts';
import { entry } from '../cli/support/ordeal.ts';
import { root } from '../support/imports.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** One seed for every run. If it misses a bug, a user's single run would miss it too. */
const SEED = 1;
const EXIT_CODES = { valid: 0, invalid: 1, unknown: 2 };

export type Environment = Readonly<Record<string, string>>;

export interface Run extends RunResults {
  /** Each named as `checker/kind`. */
  readonly violations: readonly string[];
  /** The codes of the limits that the verdict line names. */
  readonly limits: readonly string[];
  /** The summaries of the violations. */
  readonly summaries: string;
  /** The command and its findings, for the message of a failed test. */
  readonly description: string;
}

export function copyProject(name: 'store' | 'cases'): string {
  const folder = temporaryFolder(name);
  cpSync(join(import.meta.dirname, name), folder, { recursive: true });
  cpSync(join(root, 'clients/node/ordeal-client.mjs'), join(folder, 'ordeal-client.mjs'));
  // Local processes do not run as root.
  chmodSync(folder, 0o755);
  return folder;
}

export function ordealIn(cwd: string, command: string, env: Environment = {}) {
  // Simulated nodes are too short-lived to repay V8's optimiser, which takes a third of the CPU time.
  const words = ['--no-opt', ...entry, ...command.split(/ +/)];
  return execa(process.execPath, words, { cwd, env, reject: false, timeout: 280_000 });
}

export async function runIn(
  folder: string,
  flags: string,
  env: Environment = {},
  seed = SEED,
): Promise<Run> {
  const command = `run ${flags} --seed ${seed}`;
  const { stdout, stderr, exitCode } = await ordealIn(folder, `${command} --json`, env);
  expect(stdout, `ordeal ${command}\n${stdout}${stderr}`).toContain('"results"');
  const { results, limits }: { results: RunResults; limits: { code: string }[] } =
    JSON.parse(stdout);
  expect(exitCode).toBe(EXIT_CODES[results.verdict]);
  const found = Object.entries(results.checkers).flatMap(([checker, result]) =>
    result.verdict === 'invalid'
      ? result.anomalies.map((anomaly) => ({ checker, ...anomaly }))
      : [],
  );
  const violations = [...new Set(found.map(({ checker, kind }) => `${checker}/${kind}`))];
  const reasons = results.doubts.map(({ code, text }) => `${code}: ${text}`);
  return {
    ...results,
    violations,
    limits: limits.map(({ code }) => code),
    summaries: found.map(({ summary }) => summary).join('\n'),
    description: [`ordeal ${command}`, ...violations, found[0]?.summary, ...reasons].join('; '),
  };
}

export async function sweepIn(folder: string, flags: string): Promise<SweepResults> {
  const command = `sweep ${flags} --seed ${SEED}`;
  const { stdout, stderr, exitCode } = await ordealIn(folder, `${command} --json`);
  expect(stdout, `ordeal ${command}\n${stdout}${stderr}`).toContain('"results"');
  const results: SweepResults = JSON.parse(stdout).results;
  expect(exitCode).toBe(EXIT_CODES[results.verdict]);
  return results;
}

export function expectViolation(run: Run, violation: RegExp): void {
  expect(run.verdict, run.description).toBe('invalid');
  expect(run.violations, run.description).toContainEqual(expect.stringMatching(violation));
}
