// A worker thread that simulates one cell after another.

import { parentPort, workerData } from 'node:worker_threads';
import { assert } from '../base/errors.ts';
import { openRegistry } from '../registry/open.ts';
import type { RegistrySource } from '../registry/registry.ts';
import { simulateAndConfirm } from '../search/confirm.ts';
import { endOfError, withHunted } from './run-end.ts';
import type { CellAnswer, CellJob } from './sim-pool.ts';

const port = parentPort;
assert(port !== null, 'this file is the entry of a worker thread');
const opening = openRegistry(workerData as RegistrySource);
port.on('message', (job: CellJob) => {
  void perform(job).then((answer) => port.postMessage(answer));
});

async function perform({ spec, directory, found }: CellJob): Promise<CellAnswer> {
  try {
    const { results } = await simulateAndConfirm(spec, {
      directory,
      found,
      registry: await opening,
    });
    return withHunted(results, found?.outcome);
  } catch (error) {
    return endOfError(error);
  }
}
