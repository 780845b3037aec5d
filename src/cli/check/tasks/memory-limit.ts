// Enforces `--memory` in a child process, and explains why such a process ran out of memory.

import { Worker } from 'node:worker_threads';
import { formatByteSize } from '../../../base/byte-size.ts';
import { heapLimitBytes } from '../../../base/input/heap-limit.ts';
import { formatNumber } from '../../../base/text.ts';

const MARKER = 'ordeal: --memory exceeded';
/** For compiled code, V8's young generation and the watchdog thread, whatever the history is. */
const OVERHEAD_BYTES = 2 ** 25;
const POLL_MS = 10;

/** It runs in a thread, because a checker may never yield to the event loop. */
const WATCHDOG = `
  const { workerData: limit } = require('node:worker_threads');
  const sleeper = new Int32Array(new SharedArrayBuffer(4));
  while (process.memoryUsage.rss() <= limit) Atomics.wait(sleeper, 0, 0, ${POLL_MS});
  require('node:fs').writeSync(2, '${MARKER}');
  process.kill(process.pid, 'SIGKILL');
`;

/** Kills this process if its resident set grows by more than `bytes`, until the result is called. */
export function limitMemoryGrowth(bytes: number): () => void {
  const workerData = process.memoryUsage.rss() + OVERHEAD_BYTES + bytes;
  const watchdog = new Worker(WATCHDOG, { eval: true, workerData, execArgv: [] });
  return () => void watchdog.terminate();
}

export interface ProcessEnd {
  readonly signal: NodeJS.Signals | null;
  readonly stderr: string;
}

/** The reason for `unknown`, with the remedy. Null if the process ended for another reason. */
export function outOfMemoryReason(
  { signal, stderr }: ProcessEnd,
  budgetBytes: number,
): string | null {
  if (stderr.includes(MARKER)) {
    return `out of memory: the check exceeded --memory ${formatByteSize(budgetBytes)}; raise or omit --memory`;
  }
  if (/invalid (?:size error|array length|table size)/.test(stderr)) {
    return 'out of memory: the check exceeded the size limit of a JavaScript collection; check a shorter history';
  }
  if (/heap out of memory|javascript OOM/i.test(stderr)) {
    const limitMiB = Math.round(heapLimitBytes() / 2 ** 20);
    return `out of memory: the check exceeded the Node.js heap limit of ${formatNumber(limitMiB)} MiB; raise it, for example with NODE_OPTIONS=--max-old-space-size=${2 * limitMiB}`;
  }
  const remedy = 'use a machine or container with more memory, or check a shorter history';
  if (/out of memory|\bOOM\b|bad_alloc/.test(stderr)) {
    return `out of memory: the system refused an allocation; ${remedy}`;
  }
  if (signal !== 'SIGKILL') return null;
  return `the check was killed, probably because the system ran out of memory; ${remedy}`;
}
