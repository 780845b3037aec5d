// Runs a command under GNU time.

import { spawnSync } from 'node:child_process';

export interface TimedRun {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
  /** User and system time of all threads and child processes. */
  readonly cpuSeconds: number;
  /** Resident memory of the largest process. */
  readonly peakMiB: number;
}

export function timed(command: readonly string[]): TimedRun {
  const { error, status, stdout, stderr } = spawnSync('time', ['-f', ' %U %S %M', ...command], {
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  if (error !== undefined) throw new Error(`cannot run GNU time: ${error.message}`);
  const [user = NaN, system = NaN, peakKiB = NaN] = stderr.trim().split(/\s/).slice(-3).map(Number);
  return { status, stdout, stderr, cpuSeconds: user + system, peakMiB: peakKiB / 1024 };
}
