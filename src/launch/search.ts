// Runs the many seeds of a request with `seeds`.

import { hostTimestamp } from '../base/clock.ts';
import { InterruptedError } from '../base/errors.ts';
import { runDefaults } from '../run/defaults.ts';
import { outcomeOfRun } from '../run/judging/outcome.ts';
import { createRunDirectory } from '../run/stored/stored-run.ts';
import type { RunOutcome, RunSpec } from '../run/types.ts';
import { simulateAndConfirm } from '../search/confirm.ts';
import { Corpus } from '../search/corpus.ts';
import type { CorpusFolder } from '../search/corpus-folder.ts';
import { outcomeOfSearch } from '../search/outcome.ts';
import type { SeedJob, SeedResult } from '../search/seed-job.ts';
import { type SearchOptions, searchSeeds } from '../search/seeds.ts';
import { specOfSeed } from '../search/simulate-seed.ts';
import type { Chosen } from '../spec/choose-parts.ts';
import { type Gated, gate } from '../verdict/gate.ts';
import { worstFirst } from '../verdict/status.ts';

export interface SearchRun
  extends Pick<SearchOptions, 'signal' | 'budgetMs' | 'coverage' | 'code' | 'onResult' | 'policy'> {
  /** Where a hunt saves its corpus. */
  readonly folder?: CorpusFolder | null;
}

/** Resolves to the results of the seeds that finished, in the order of the seeds. */
export function runSearch(
  { request, registry }: Chosen,
  { spec, roughness, open = [] }: SeedJob,
  { folder = null, ...options }: SearchRun,
): Promise<readonly SeedResult[]> {
  return searchSeeds({
    ...options,
    spec,
    roughness,
    open,
    registry,
    seeds: Array.from({ length: request.seeds ?? 1 }, (_, place) => spec.seed + place),
    jobs: request.jobs ?? 1,
    stopAtFirst: request.bail ?? false,
    corpus: folder && new Corpus(folder),
    returnsSpec: request.search === 'guided',
  });
}

/** The spec that one seed of a search ran with. */
export function specOfResult({ registry }: Chosen, first: SeedJob, result: SeedResult): RunSpec {
  const job = { ...first, spec: { ...first.spec, seed: result.seed } };
  return result.spec ?? specOfSeed(job, registry);
}

/** A search stores nothing, so this runs one of its seeds again. The same seed gives the same run. */
export function storeSeed(chosen: Chosen, first: SeedJob, result: SeedResult): Promise<RunOutcome> {
  const { request, registry } = chosen;
  const spec = specOfResult(chosen, first, result);
  const out = request.out ?? runDefaults.out;
  return simulateAndConfirm(spec, {
    registry,
    directory: createRunDirectory(out, spec.system, hostTimestamp(), result.seed),
    keepMessages: request.messages ?? false,
    readMetrics: request.metrics ?? true,
    found: result,
  });
}

/** Searches, then stores the first run with the worst verdict. Rejects if it is interrupted. */
export async function searchForWorst(
  chosen: Chosen,
  first: SeedJob,
  signal: AbortSignal,
): Promise<{
  readonly results: readonly SeedResult[];
  readonly worst: RunOutcome;
  readonly gated: Gated;
}> {
  const results = await runSearch(chosen, first, { signal });
  const [worst] = worstFirst(results, ({ verdict }) => verdict);
  // An interruption never hides a violation that was already found.
  if (worst === undefined || (signal.aborted && worst.verdict !== 'invalid')) {
    throw new InterruptedError({ message: 'interrupted before the search was complete' });
  }
  const stored = await storeSeed(chosen, first, worst);
  const rerun = { result: worst, outcome: outcomeOfRun(stored.results) };
  const outcome = outcomeOfSearch(results, 'complete', [rerun]);
  return { results, worst: stored, gated: gate(outcome) };
}
