// Runs `ordeal sweep --level core` on a project, and recognizes known bugs among its findings.

import { join, resolve } from 'node:path';
import { execa } from 'execa';
import type { PointEffect } from '../../src/faults/vocabulary/point.ts';
import type { SweepOutcome, SweepResults, SweepViolation } from '../../src/sweep/types.ts';

const ORDEAL = join(import.meta.dirname, '../../bin/ordeal.mjs');

/** The check that a bug breaks, and the faults that trigger it. */
export interface Symptom {
  readonly signature: RegExp;
  readonly effects: readonly PointEffect[];
  /** The name of the failed call. The default is any call. */
  readonly call?: RegExp;
}

/** Splits this process's arguments at `--`. The second part is for `ordeal sweep`. */
export function splitArguments(): { readonly args: string[]; readonly flags: string[] } {
  const words = process.argv.slice(2);
  const end = words.includes('--') ? words.indexOf('--') : words.length;
  return { args: words.slice(0, end), flags: words.slice(end + 1) };
}

/** Returns all names if none was chosen. */
export function select<T extends string>(chosen: readonly string[], all: readonly T[]): T[] {
  const wrong = chosen.find((name) => !all.includes(name as T));
  if (wrong !== undefined) throw new Error(`expected one of ${all.join(', ')}, got "${wrong}"`);
  return all.filter((name) => chosen.length === 0 || chosen.includes(name));
}

/** Prints the verdict and counts. If the sweep ends without a result, prints why and returns null. */
export async function sweepCore(
  cwd: string,
  flags: readonly string[],
): Promise<SweepOutcome | null> {
  const log = join(cwd, 'sweep.log');
  const { stdout, durationMs } = await execa(
    process.execPath,
    [ORDEAL, 'sweep', '--level', 'core', '--json', ...flags],
    { cwd, reject: false, stderr: { file: log } },
  );
  const { results, directory }: Partial<SweepOutcome> = JSON.parse(stdout || '{}');
  if (results === undefined || directory === undefined) {
    console.log(`  no result; see ${log}\n${stdout}`);
    return null;
  }
  const seconds = durationMs / 1000;
  const { verdict, ending, runtime, seed, counts, runs, reasons } = results;
  const faults = Object.entries(counts).flatMap(([status, n]) => (n > 0 ? `${n} ${status}` : []));
  console.log(`  ${verdict} (${ending}) in ${seconds.toFixed(0)} s on ${runtime}, seed ${seed}`);
  console.log(`  ${runs.length} runs; faults: ${faults.join(', ') || 'none'}`);
  for (const reason of reasons) console.log(`  reason: ${reason}`);
  return { results, directory: resolve(cwd, directory) };
}

/** The confirmed violation that has this symptom, with its own fault or one that is listed with it. */
export function findBug(
  { violations }: SweepResults,
  { signature, effects, call }: Symptom,
): SweepViolation | undefined {
  return violations.find(
    (violation) =>
      violation.isConfirmed &&
      signature.test(violation.signature) &&
      [...violation.faults, ...violation.similar].some(
        ({ point, effect }) =>
          point.kind === 'calls' &&
          effects.includes(effect) &&
          (call?.test(point.call.name) ?? true),
      ),
  );
}

export function findingText({
  text,
  signature,
  isConfirmed,
  foundAfterMs,
}: SweepViolation): string {
  const time = `after ${(foundAfterMs / 1000).toFixed(0)} s`;
  return `${text} [${signature}, ${time}${isConfirmed ? '' : ', not confirmed'}]`;
}
