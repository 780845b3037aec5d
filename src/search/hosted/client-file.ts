// Locates the main module of the client process. It is always a built file: a TypeScript loader
// works in a thread of its own, which cannot run in lockstep with the simulator.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageRoot } from '../../base/package-root.ts';
import { runsFromSources } from '../../base/worker-thread.ts';

let built: string | null = null;

export function clientMainFile(): string {
  if (!runsFromSources) return fileURLToPath(new URL('./client-main.mjs', import.meta.url));
  const script = join(packageRoot(), 'scripts/build-clients.mjs');
  built ??= execFileSync(process.execPath, [script], { encoding: 'utf8' }).trim();
  return built;
}
