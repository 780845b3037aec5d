// Test runners and CI jobs kill processes without notice, and a library must not install signal
// handlers. A separate process therefore cleans up when its pipe from this process or thread closes.

import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { packageRoot } from '../../base/package-root.ts';
import type { RuntimeName } from '../types.ts';

export interface ReaperJob {
  /** Either one run, or all runs of this process. See `CleanOptions`. */
  readonly run?: string;
  readonly owner?: string;
  readonly folder?: string;
  readonly runtime: RuntimeName;
}

/** Returns a function that ends the process without a clean-up. */
export function startReaper(job: ReaperJob, warn: (text: string) => void): () => void {
  const main = join(packageRoot(), 'dist', 'reaper-main.mjs');
  const child = spawn(process.execPath, [main, JSON.stringify(job)], {
    // Ctrl-C must not reach it, and it must not load the test runner's hooks.
    detached: true,
    env: { ...process.env, NODE_OPTIONS: '' },
    stdio: ['pipe', 'ignore', 'ignore'],
    windowsHide: true,
  });
  const onLost = (): void => {
    if (!child.killed)
      warn('the clean-up process ended; if this process is killed, run `ordeal clean`');
  };
  child.on('error', onLost).on('exit', onLost);
  return () => void child.kill();
}
