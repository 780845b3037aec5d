// Decides which results of a campaign that another version of Ordeal started can be kept. The plan
// hash includes the version and so never matches; cells are compared one by one instead.

import { modelNamed } from '../../checkers/elle/models.ts';
import { hashOf } from './plan.ts';
import type { Attempt, CampaignPlan, PlannedCell } from './types.ts';

export interface CarriedOver {
  /** By cell id, each marked with the version that ran it. */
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
  const kept = new Map<string, readonly Attempt[]>();
  const dropped = new Map<string, readonly Attempt[]>();
  for (const cell of earlier.cells) {
    const made = attempts.get(cell.id);
    if (made === undefined) continue;
    const marked = made.map((attempt) => ({ version: earlier.version, ...attempt }));
    (wanted.has(fingerprint(cell, earlier)) ? kept : dropped).set(cell.id, marked);
  }
  return { kept, dropped };
}

/**
 * Covers everything that decides what a cell runs. `expect` and `known` only decide how its result
 * counts, and the gate always takes them from the current plan.
 */
function fingerprint(
  { id, spec, hunt, sweep }: PlannedCell,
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
    definition: definitions?.[spec.system],
  });
}
