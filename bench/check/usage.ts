// Measures one `ordeal check` command with GNU time.
//
// Files over 32 MiB are checked in a child process. CPU time is then the sum of both processes, but
// peak memory is that of the larger one: it omits the idle parent, about 55 MiB of resident memory.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import type { Figure } from '../support/measure.ts';

export interface Usage {
  readonly cpuSeconds: number;
  readonly peakMiB: number;
}

/** Counts all threads. Throws unless the command reports `verdict`. */
export function usageOf(
  tree: string,
  words: readonly string[],
  verdict: 'valid' | 'invalid' = 'valid',
): Usage {
  const command = [process.execPath, join(tree, 'bin/ordeal.mjs'), ...words];
  const { error, status, stdout, stderr } = spawnSync('time', ['-f', '%U %S %M', ...command], {
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  if (error !== undefined) refuse(`cannot run GNU time: ${error.message}`);
  const failure = `expected ${verdict} from ${command.join(' ')}\n${stdout.slice(0, 2_000)}${stderr}`;
  assert.equal(status, verdict === 'valid' ? 0 : 1, failure);
  assert(new RegExp(`\\b${verdict}\\b`).test(stdout), failure);
  const [user = NaN, system = NaN, peakKiB = NaN] = stderr.trim().split(/\s/).slice(-3).map(Number);
  return { cpuSeconds: user + system, peakMiB: peakKiB / 1024 };
}

export function ratio(
  name: string,
  values: readonly number[],
  divisors: readonly number[],
): Figure {
  return { name, unit: '×', values: values.map((value, at) => value / (divisors[at] as number)) };
}

export function refuse(message: string): never {
  process.stderr.write(`${message}\n`);
  process.exit(254);
}
