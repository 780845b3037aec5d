// Regression tests as the first cells of a campaign.

import { renameSync, rmSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { InterruptedError } from '../base/errors.ts';
import { createNewFolder } from '../base/new-folder.ts';
import type { Registry } from '../registry/registry.ts';
import { pointLatest } from '../run/stored/stored-run.ts';
import type { Runtime } from '../runtime/types.ts';
import { type FoundRegressions, findRegressions } from '../verify/find-regressions.ts';
import { runRegression } from '../verify/run-regression.ts';
import type { AssessedTrial, Regression } from '../verify/types.ts';
import type { CellDraft } from './drafts.ts';
import type { PlacedDraft } from './matching.ts';
import { endOfError, endOfOutcome } from './run-end.ts';
import type { RunEnd } from './types.ts';

const LABEL = 'regression';

/** The tests of the systems that the campaign runs without a planted bug. */
export function regressionsOfCells(
  cells: readonly PlacedDraft[],
  registry: Registry,
  obstacle?: string,
): FoundRegressions {
  const targets = cells.flatMap(({ draft: { system, runtime, bugs } }) =>
    bugs.length === 0 ? { system, runtime, bugs } : [],
  );
  return findRegressions(registry, targets, obstacle);
}

/** What the `match` of a known entry sees. */
export function draftOfRegression({ name, spec }: Regression): PlacedDraft {
  const { system, workload, nemesis, seed, bugs } = spec;
  const runtime = spec.runtime as CellDraft['runtime'];
  const draft = { system, workload, nemesis, runtime, seed, bugs, label: LABEL };
  return { id: `${LABEL}/${name}`, draft: { ...draft, huntMs: null, settings: {}, path: [] } };
}

interface CellPlace {
  readonly registry: Registry;
  readonly runtime: Runtime;
  /** Receives the most telling trial. The others are stored beside it, unless they plainly passed. */
  readonly directory: string;
  readonly jobs: number;
  readonly signal: AbortSignal;
}

export async function regressionCell(regression: Regression, place: CellPlace): Promise<RunEnd> {
  const { directory, signal } = place;
  const createDirectory = (): string => createNewFolder(dirname(directory), basename(directory));
  try {
    const { trials, outcome } = await runRegression(regression, { ...place, createDirectory });
    keepTelling(trials, directory);
    if (outcome.violations.length === 0) signal.throwIfAborted();
    return endOfOutcome(outcome);
  } catch (error) {
    if (signal.aborted) throw new InterruptedError({ message: 'interrupted', cause: error });
    return endOfError(error);
  }
}

function keepTelling(trials: readonly AssessedTrial[], target: string): void {
  const weightOf = ({ result, outcome }: AssessedTrial): number => {
    if (outcome.violations.length > 0) return result === 'failed' ? 3 : 2;
    return result === 'inconclusive' ? 1 : 0;
  };
  const [telling, ...others] = trials
    .flatMap((trial) => (trial.directory ? { path: trial.directory, weight: weightOf(trial) } : []))
    .sort((a, b) => b.weight - a.weight);
  if (telling === undefined) return;
  renameSync(telling.path, target);
  pointLatest(target);
  for (const { path, weight } of others) if (weight === 0) rmSync(path, { recursive: true });
}
