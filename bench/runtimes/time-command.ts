// From typing the command to a cluster in docker that serves.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { hostMonotonicMs } from '../../src/base/clock.ts';
import { packageRoot } from '../../src/base/package-root.ts';

/**
 * Milliseconds until the clients begin; starts what `npm run build` made. `system` is its name, and
 * options.
 */
export async function timeCommand(system: readonly string[]): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-bench-'));
  const options = ['--runtime', 'docker', '--nemesis', 'none', '--time-limit', '1ms'];
  const begin = hostMonotonicMs();
  const entry = join(packageRoot(), 'bin/ordeal.mjs');
  const words = [entry, 'run', ...system, ...options, '--out', folder];
  // One operation at most is asked for, which may not show enough for a verdict.
  const run = execa('node', words, { reject: false });
  let ready: number | null = null;
  for await (const line of run.iterable({ from: 'stderr' })) {
    if (ready === null && line.startsWith('main')) ready = hostMonotonicMs() - begin;
  }
  const { stderr } = await run;
  rmSync(folder, { recursive: true, force: true });
  if (ready === null) throw new Error(`the cluster never served: ${stderr}`);
  return ready;
}
