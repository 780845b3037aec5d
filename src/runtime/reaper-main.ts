// Removes a stack or a sweep after its process has died, as `ordeal clean` would. See
// lifecycle/reaper.ts.

import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { createRealClock, sleep } from '../base/clock.ts';
import { stateOfOwner } from '../base/host/owner.ts';
import type { ReaperJob } from './lifecycle/reaper.ts';

/** The pipe closes before the parent of a killed process has collected its exit status. */
const DEATH = { polls: 100, intervalMs: 100 };

const { run, owner, folder, runtime }: ReaperJob = JSON.parse(process.argv[2] ?? '');
await once(process.stdin.resume(), 'close').catch(() => undefined);
try {
  for (let poll = 0; owner && poll < DEATH.polls && stateOfOwner(owner) === 'alive'; poll++)
    await sleep(createRealClock(), DEATH.intervalMs);
  // In the process runtime, the agents remove the nodes.
  if (runtime === 'docker') {
    const { findEngine } = await import('./docker/engine/engine.ts');
    const { clean } = await import('./docker/clean.ts');
    const search = await findEngine();
    if (search.found) await clean(search.engine, { all: false, images: false, run, owner });
  }
  if (runtime === 'kubernetes' && owner !== undefined) {
    const { cleanNamespaces } = await import('./attach/kubernetes/namespace/clean-namespaces.ts');
    await cleanNamespaces({ all: false, owner });
  }
} finally {
  if (folder !== undefined) rmSync(folder, { recursive: true, force: true });
}
