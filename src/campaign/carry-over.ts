// Decides which results of an earlier campaign a new one can keep. The plan hash includes Ordeal's
// version, so cells are compared one by one.

import { modelNamed } from '../../checkers/elle/models.ts';
import type { Limit } from '../verdict/limits.ts';
import { hashOf } from './plan.ts';
import type { Attempt, CampaignPlan, PlannedCell, RunEnd } from './types.ts';

export interface CarriedOver {
  /** By cell id, each marked with the version that ran it if that is another. */
  readonly kept: ReadonlyMap<string, readonly Attempt[]>;
  /** Results of cells whose settings changed, or that are no longer in this plan or shard. */
  readonly dropped: ReadonlyMap<string, readonly Attempt[]>;
}

/** `cells` are those of `plan` that are to run now; `attempts` were made under `earlier`. */
export function carryOver(
  attempts: ReadonlyMap<string, readonly Attempt[]>,
  earlier: CampaignPlan,
  plan: CampaignPlan,
  cells: readonly PlannedCell[],
): CarriedOver {
  const wanted = new Set(cells.map((cell) => fingerprint(cell, plan)));
  const origin = earlier.version === plan.version ? {} : { version: earlier.version };
  const kept = new Map<string, readonly Attempt[]>();
  const dropped = new Map<string, readonly Attempt[]>();
  for (const cell of earlier.cells) {
    const made = attempts.get(cell.id);
    if (made === undefined) continue;
    const marked = made.map((attempt) => ({ ...origin, ...attempt }));
    (wanted.has(fingerprint(cell, earlier)) ? kept : dropped).set(cell.id, marked);
  }
  return { kept, dropped };
}

/**
 * Covers everything that decides what a cell runs. `expect` and `known` only decide how its result
 * counts, and the gate always takes them from the current plan.
 */
function fingerprint(
  { id, spec, hunt, sweep, regression }: PlannedCell,
  { definitions }: CampaignPlan,
): string {
  // Older versions stored aliases of consistency models, such as `sequential`.
  const consistency = spec.settings?.consistency?.map((name) => modelNamed(name) ?? name);
  const settings = { ...spec.settings, consistency };
  return hashOf({
    id,
    spec: { ...spec, settings },
    hunt,
    sweep,
    regression: regression && { ...regression, measurements: [] },
    definition: definitions?.[spec.system],
  });
}

export function withWarnings(end: RunEnd, added: readonly Limit[]): RunEnd {
  if (end.kind !== 'judged' || added.length === 0) return end;
  return { ...end, warnings: [...(end.warnings ?? []), ...added] };
}
