// Simulates the cells of a campaign in worker threads.

import { InterruptedError } from '../base/errors.ts';
import { WorkerPool } from '../base/worker-pool.ts';
import { type Registry, sourceOf } from '../registry/registry.ts';
import type { RunSpec } from '../run/types.ts';
import type { Found } from '../search/confirm.ts';
import { endOfError } from './run-end.ts';
import type { RunEnd } from './types.ts';

/** What a worker is told to do. */
export interface CellJob {
  readonly spec: RunSpec;
  /** An existing folder for the run. */
  readonly directory: string;
  /** Present if a hunt has found this run. */
  readonly found?: Found | undefined;
}

export type CellAnswer = RunEnd;

export class SimPool {
  readonly #pool: WorkerPool<CellJob, CellAnswer>;

  constructor(registry: Registry) {
    const source = new URL('./cell-worker.ts', import.meta.url);
    // The campaign's runner limits how many cells run at once.
    this.#pool = new WorkerPool(source, Infinity, { workerData: sourceOf(registry) });
  }

  /** Simulates one cell. Rejects with an `InterruptedError` if `signal` aborts before it is done. */
  async simulate(job: CellJob, signal: AbortSignal): Promise<RunEnd> {
    // A thread that runs out of memory or crashes fails its cell, not the campaign.
    const end = await this.#pool.run(job, signal).catch(endOfError);
    if (end === null) throw new InterruptedError({ message: 'the simulation was interrupted' });
    return end;
  }

  close(): Promise<void> {
    return this.#pool.close();
  }
}
