// A planted bug or a finding does not show with every seed. If the request names no seed, several
// are tried in a row.

import { hostTimestamp } from '../base/clock.ts';
import { runDefaults } from '../run/defaults.ts';
import { createRunDirectory } from '../run/stored/stored-run.ts';
import type { RunOutcome } from '../run/types.ts';
import type { Chosen } from '../spec/choose-parts.ts';
import type { PlannedRun } from '../spec/make-spec.ts';
import { worstFirst } from '../verdict/status.ts';
import type { ReservedRun } from './preparing.ts';

/** The number of runs within which a finding must show. */
export const FINDING_TRIES = 5;

/** More runs than this take too long in real time. */
const TRIES_MAX = 20;

export interface Attempts {
  readonly execute: (planned: PlannedRun, directory: string) => Promise<RunOutcome>;
  /** Called between two attempts; `next` counts from 1. */
  readonly onRetry?: (previous: RunOutcome, next: number, total: number) => void;
}

/** Resolves to the first invalid run, else the first unknown one, else the first one. */
export async function attemptSeeds(
  chosen: Chosen,
  { planned, directory }: ReservedRun,
  { execute, onRetry }: Attempts,
): Promise<RunOutcome> {
  const { spec } = planned;
  const out = chosen.request.out ?? runDefaults.out;
  const attempt = (seed: number, prepared: string | null): Promise<RunOutcome> =>
    execute(
      { ...planned, spec: { ...spec, seed } },
      prepared ?? createRunDirectory(out, spec.system, hostTimestamp(), seed),
    );
  const total = seedsToTry(chosen);
  let last = await attempt(spec.seed, directory);
  const runs = [last];
  for (let done = 1; done < total && last.results.verdict !== 'invalid'; done++) {
    onRetry?.(last, done + 1, total);
    last = await attempt(spec.seed + done, null);
    runs.push(last);
  }
  return worstFirst(runs, ({ results }) => results.verdict)[0] ?? last;
}

function seedsToTry({ request, bugs, finding }: Chosen): number {
  if (request.seed !== undefined) return 1;
  if (finding !== null) return finding.violation === null ? 1 : FINDING_TRIES;
  if (bugs.length === 0) return 1;
  return Math.min(TRIES_MAX, Math.max(...bugs.map((bug) => bug.seedsMax)));
}
