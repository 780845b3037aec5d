// A worker thread that simulates one seed after another.

import { parentPort, workerData } from 'node:worker_threads';
import { assert } from '../base/errors.ts';
import { openRegistry } from '../registry/open.ts';
import type { Registry, RegistrySource } from '../registry/registry.ts';
import { partsOf } from '../run/parts.ts';
import { holdHostGuard } from '../runtime/sim/host-guard.ts';
import type { SeedJob, SeedResult } from './seed-job.ts';
import { simulateSeed } from './simulate-seed.ts';

const port = parentPort;
assert(port !== null, 'this file is the entry of a worker thread');
// For good: whenever globals are exchanged, the engine throws away code that it has compiled.
const opening = openRegistry(workerData as RegistrySource).finally(holdHostGuard);
port.on('message', (job: SeedJob) => {
  // What is thrown here ends the worker, and is told to whoever waits for it.
  void opening
    .then((registry) => (job.coversCode ? simulateCovered : simulateSeed)(job, registry))
    .then((result) => port.postMessage(result));
});

async function simulateCovered(job: SeedJob, registry: Registry): Promise<SeedResult> {
  const { recordCode } = await import('./record-code.ts');
  const { system } = partsOf(job.spec, registry);
  const [result, code] = await recordCode(system, () => simulateSeed(job, registry));
  return { ...result, code };
}
