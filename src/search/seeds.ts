// Many seeds, in worker threads. What a search finds does not depend on how many threads
// there are: every seed is a run of its own, and results come back in the order of the seeds.

import { hostMonotonicMs } from '../base/clock.ts';
import type { LineCounts } from '../coverage/code/line-counts.ts';
import type { Coverage } from '../coverage/coverage.ts';
import type { Registry } from '../registry/registry.ts';
import type { RunSpec } from '../run/types.ts';
import type { Policy } from '../verdict/gate.ts';
import { gateOf } from '../verdict/status.ts';
import type { Corpus } from './corpus.ts';
import type { DrawnSetting } from './load.ts';
import { gateSeed } from './outcome.ts';
import type { SeedResult } from './seed-job.ts';
import { SeedPool } from './seed-pool.ts';
import type { Roughness } from './swarm.ts';

/** More seeds than any hunt has time for. */
export const HUNT_SEEDS_MAX = 1_000_000;

export interface SearchOptions {
  readonly registry: Registry;
  /** The spec of every run, but for its seed and, with a roughness, its profile and load. */
  readonly spec: RunSpec;
  readonly roughness: Roughness;
  /** Settings of the spec that a swarm draws for each seed; absent: none. */
  readonly open?: readonly DrawnSetting[];
  readonly seeds: readonly number[];
  readonly jobs: number;
  /** Chooses the runs, from the first of `seeds` on, and saves their outcomes. */
  readonly corpus?: Corpus | null;
  /** Adds the spec to each failure. A hunt, or a search with a corpus, always does. */
  readonly returnsSpec?: boolean;
  /** Starts no more seeds but the first once so much time has gone by; absent: it tries all. */
  readonly budgetMs?: number;
  /** Starts no more seeds after one that does not pass. */
  readonly stopAtFirst: boolean;
  /** Decides which seeds pass. Default: only valid ones. */
  readonly policy?: Policy;
  readonly signal: AbortSignal;
  /** Takes in what every run reached. */
  readonly coverage?: Coverage;
  /** Turns on code coverage, and receives that of every run. */
  readonly code?: LineCounts | undefined;
  onResult?(result: SeedResult): void;
}

/**
 * Runs all seeds; results are in the order of `seeds`, and hold only those that came to their end.
 */
export async function searchSeeds(options: SearchOptions): Promise<readonly SeedResult[]> {
  const { spec, roughness, open = [], seeds, signal, corpus = null } = options;
  const { budgetMs = Number.POSITIVE_INFINITY } = options;
  const isHunt = Number.isFinite(budgetMs);
  const began = hostMonotonicMs();
  const coversCode = options.code !== undefined;
  const pool = new SeedPool(Math.min(options.jobs, seeds.length), options.registry, coversCode);
  const stop = (): void => void pool.close();
  signal.addEventListener('abort', stop, { once: true });
  const results = new Map<number, SeedResult>();
  const first = { ...spec, seed: seeds[0] ?? spec.seed };
  let next = 0;
  let ended = false;
  const work = async (): Promise<void> => {
    while (!ended && !signal.aborted && next < seeds.length) {
      if (next > 0 && hostMonotonicMs() - began >= budgetMs) return;
      const seed = seeds[next++] as number;
      const job = { spec: corpus?.next(first) ?? { ...spec, seed }, roughness, open, isHunt };
      const told = await pool.run({
        ...job,
        returnsSpec: isHunt || corpus !== null || options.returnsSpec === true,
        confirms: true,
        coversCode,
      });
      if (told === null) return;
      const { sightings = {}, code = [], spec: run, ...rest } = told;
      options.coverage?.add(sightings);
      options.code?.add(code);
      if (run !== undefined) corpus?.add(run, rest);
      // A valid run is not repeated.
      const isKept = run !== undefined && rest.verdict !== 'valid';
      const result = { ...rest, ...(isKept ? { spec: run } : {}) };
      results.set(seed, result);
      options.onResult?.(result);
      if (options.stopAtFirst && gateOf(gateSeed(result, options.policy).status) !== 'valid')
        ended = true;
    }
  };
  try {
    await Promise.all(Array.from({ length: pool.size }, work));
  } finally {
    signal.removeEventListener('abort', stop);
    corpus?.flush();
    await pool.close();
  }
  return seeds.flatMap((seed) => results.get(seed) ?? []);
}
