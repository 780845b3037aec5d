// Measures one `ordeal check` command with GNU time.
//
// Files over 32 MiB are checked in a child process. CPU time is then the sum of both processes, but
// peak memory is that of the larger one: it omits the idle parent, about 55 MiB of resident memory.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { Figure } from '../support/measure.ts';
import { timed } from '../support/timed.ts';

export interface Usage {
  readonly cpuSeconds: number;
  readonly peakMiB: number;
}

/** Counts all threads. Throws unless the command reports `verdict`. */
export function usageOf(
  tree: string,
  words: readonly string[],
  verdict: 'valid' | 'invalid' = 'valid',
): Usage & { readonly stdout: string } {
  const command = [process.execPath, join(tree, 'bin/ordeal.mjs'), ...words];
  const { status, stdout, stderr, cpuSeconds, peakMiB } = timed(command);
  const failure = `expected ${verdict} from ${command.join(' ')}\n${stdout.slice(0, 2_000)}${stderr}`;
  assert.equal(status, verdict === 'valid' ? 0 : 1, failure);
  assert(new RegExp(`\\b${verdict}\\b`).test(stdout), failure);
  return { cpuSeconds, peakMiB, stdout };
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
