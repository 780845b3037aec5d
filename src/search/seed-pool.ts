// Simulates seeds in worker threads.

import { HarnessError } from '../base/errors.ts';
import { hintOfCrash } from '../base/host/system-error.ts';
import { WorkerPool } from '../base/worker-pool.ts';
import { type Registry, sourceOf } from '../registry/registry.ts';
import type { RunSpec } from '../run/types.ts';
import { tuneEngine } from './engine.ts';
import { decodeError, type SentError } from './hosted/sent-error.ts';
import type { SeedJob, SeedResult } from './seed-job.ts';

/**
 * A simulation makes much that it soon forgets. With four times the room that Node gives a thread
 * the collector comes a quarter as often, and a run takes some 8 % less.
 */
const YOUNG_GENERATION_MB = 192;

export class SeedPool {
  readonly size: number;
  readonly #pool: WorkerPool<SeedJob, SeedResult>;

  constructor(size: number, registry: Registry, coversCode = false) {
    this.size = size;
    // Before there are threads that read the flags.
    tuneEngine();
    const entry = coversCode
      ? new URL('./covered-seed-worker.ts', import.meta.url)
      : new URL('./seed-worker.ts', import.meta.url);
    this.#pool = new WorkerPool(entry, size, {
      workerData: sourceOf(registry),
      resourceLimits: { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB },
    });
  }

  /**
   * Simulates in a worker; null once the pool is closed. Rejects with an `InputError` for a mistake
   * in the config, and with a `HarnessError` if the simulation crashes. Either ends that worker.
   */
  async run(job: SeedJob): Promise<SeedResult | null> {
    try {
      return await this.#pool.run(job);
    } catch (cause) {
      const thrown = Object(cause) as SentError;
      if (thrown.code === 'input') throw decodeError(thrown);
      const message = `the simulation of seed ${job.spec.seed} crashed`;
      throw new HarnessError({ message, hint: hintOfCrash(cause), cause });
    }
  }

  /** The same for a spec as it is; null also where it cannot be run. */
  async attempt(spec: RunSpec): Promise<SeedResult | null> {
    return this.run({ spec, roughness: 'calm' }).catch(() => null);
  }

  close(): Promise<void> {
    return this.#pool.close();
  }
}
