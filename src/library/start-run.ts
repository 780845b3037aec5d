// These functions load their implementations on demand, because config files do not need them.

import type { Stack } from '../stack/types.ts';
import type { RunReport, RunRequest } from './run-request.ts';
import type { StackRequest } from './stack-request.ts';
import type { SweepReport, SweepRequest } from './sweep-request.ts';

/**
 * Runs a test exactly as `ordeal run` does. Installs no signal handlers and never exits the process.
 * If no verdict is possible, or `signal` ends the run, it removes everything that it started and
 * rejects with an error that may have a `hint`.
 */
export async function run(
  request: RunRequest,
  { signal = new AbortController().signal }: { readonly signal?: AbortSignal } = {},
): Promise<RunReport> {
  const { runRequest } = await import('./run.ts');
  return runRequest(request, signal);
}

/**
 * Fails every call and file operation of a system once, as `ordeal sweep` does. If `signal` or the
 * time limit ends it early, it resolves with the results so far, which are never `valid`.
 */
export async function sweep(
  request: SweepRequest,
  { signal = new AbortController().signal }: { readonly signal?: AbortSignal } = {},
): Promise<SweepReport> {
  const { sweepRequest } = await import('./sweep.ts');
  return sweepRequest(request, signal);
}

/**
 * Starts services for an ordinary test, and resolves when they are ready. They are removed by
 * `stop()`, by `signal`, after a failed start, and when this process ends for any reason.
 */
export async function start(
  request: StackRequest,
  { signal = new AbortController().signal }: { readonly signal?: AbortSignal } = {},
): Promise<Stack> {
  const { startRequest } = await import('./start.ts');
  return startRequest(request, signal);
}
