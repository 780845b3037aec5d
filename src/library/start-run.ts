// The door to `run`: cheap, as config files load it and have no use for it.

import type { RunReport, RunRequest } from './run-request.ts';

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
