// A hunt as a cell of a campaign: a search in one thread. Hunts of one campaign, on whatever
// machines, can share a corpus folder.

import { InterruptedError } from '../base/errors.ts';
import { Coverage } from '../coverage/coverage.ts';
import type { RunSpec } from '../run/types.ts';
import { Corpus } from '../search/corpus.ts';
import { type CorpusContext, openCorpus } from '../search/open-corpus.ts';
import { outcomeOfSearch, outcomeOfSeed } from '../search/outcome.ts';
import { failureNameOf, type SeedResult } from '../search/seed-job.ts';
import { HUNT_SEEDS_MAX, searchSeeds } from '../search/seeds.ts';
import type { Limit } from '../verdict/limits.ts';
import { keysOf, type Outcome } from '../verdict/outcome.ts';
import { endOfError, storedViolations } from './run-end.ts';
import type { Hunt, Hunted, RunEnd } from './types.ts';

export interface HuntContext extends CorpusContext {
  /** The folder of the corpus; null: it ends with the hunt. */
  readonly corpus: string | null;
  /** Told of the first run of each way to fail, or to show nothing, at once. */
  readonly found: (spec: RunSpec, result: SeedResult) => void;
  readonly signal: AbortSignal;
}

/** The seed of the first run: hunts with seeds of their own share no run. */
export function firstSeedOf({ seed }: Pick<RunSpec, 'seed'>): number {
  return seed * HUNT_SEEDS_MAX;
}

/** Rejects with an `InterruptedError` where `signal` aborts, and with nothing else. */
export async function hunt(
  { spec, timeMs, open }: Hunt & { readonly spec: RunSpec },
  { corpus, found, signal, ...context }: HuntContext,
): Promise<RunEnd> {
  const first = { spec, open, roughness: 'swarm' } as const;
  const names = new Set<string>();
  const coverage = new Coverage();
  let failed = 0;
  try {
    const folder = corpus === null ? null : await openCorpus(corpus, first, context);
    const results = await searchSeeds({
      ...first,
      registry: context.registry,
      seeds: Array.from({ length: HUNT_SEEDS_MAX }, (_, place) => firstSeedOf(spec) + place),
      jobs: 1,
      corpus: new Corpus(folder),
      budgetMs: timeMs,
      stopAtFirst: false,
      signal,
      coverage,
      onResult(result) {
        if (result.verdict === 'valid') return;
        failed++;
        // Every signature and gap counts, or a known failure would hide a new one in the same run.
        const shown = [failureNameOf(result), ...keysOf(outcomeOfSeed(result))];
        const isNew = shown.some((name) => !names.has(name));
        if (result.spec !== undefined && isNew) found(result.spec, result);
        for (const name of shown) names.add(name);
      },
    });
    if (signal.aborted) throw new InterruptedError({ message: 'the hunt was interrupted' });
    const { runs } = coverage;
    const hunted = { runs, failed, coverage: coverage.toJSON(), corpus: folder?.counts ?? null };
    const outcome = outcomeOfSearch(results, 'complete');
    return endOfHunt(hunted, outcome, [...(folder?.limits ?? []), ...outcome.limits]);
  } catch (error) {
    if (error instanceof InterruptedError) throw error;
    return endOfError(error);
  }
}

/** The runs that it has found are separate attempts, so the hunt itself is `valid`. */
function endOfHunt(hunt: Hunted, outcome: Outcome, warnings: readonly Limit[]): RunEnd {
  const nothing = { signature: null, text: '', doubts: [], operations: 0, latencyMs: null };
  return {
    kind: 'judged',
    verdict: 'valid',
    ...nothing,
    hunt,
    ...storedViolations(outcome),
    ...(warnings.length > 0 && { warnings }),
  };
}
