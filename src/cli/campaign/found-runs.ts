// What hunts on other machines have found, brought here: a simulation is the same everywhere, so a
// blob needs to hold no more of a run than what it was made of.

import { existsSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { hostTimestamp } from '../../base/clock.ts';
import type { Merged } from '../../campaign/merge.ts';
import type { Attempt, CellResult } from '../../campaign/types.ts';
import { bundled, findSystem } from '../../registry/registry.ts';
import { createRunDirectory } from '../../run/stored-run.ts';
import { simulate } from '../../search/simulate.ts';

/**
 * Stores one run of each way to fail below `out`, unless it lies there already. Those of another
 * version of Ordeal, and of systems that do not come with it, stay where they were found.
 */
export async function keepFoundRuns(
  { plan, results }: Pick<Merged, 'plan' | 'results'>,
  { out, version }: { readonly out: string; readonly version: string },
): Promise<readonly CellResult[]> {
  const kept = new Set<string>();
  const keep = async (attempt: Attempt): Promise<Attempt> => {
    const { end, directory } = attempt;
    if (end.kind !== 'judged' || end.spec === undefined) return attempt;
    if (directory !== null && existsSync(join(resolve(out), directory))) return attempt;
    const { spec, signature, doubts } = end;
    const way = JSON.stringify([spec.system, signature ?? doubts]);
    const isHere = plan.version === version && findSystem(spec.system, bundled) !== undefined;
    if (!isHere || kept.has(way)) return { ...attempt, directory: null };
    kept.add(way);
    const folder = createRunDirectory(out, spec.system, hostTimestamp(), spec.seed);
    await simulate(spec, { registry: bundled, directory: folder });
    return { ...attempt, directory: relative(resolve(out), folder) };
  };
  const here: CellResult[] = [];
  for (const result of results) {
    if (!result.ran) {
      here.push(result);
      continue;
    }
    const attempts: Attempt[] = [];
    for (const attempt of result.attempts) attempts.push(await keep(attempt));
    here.push({ ...result, attempts });
  }
  return here;
}
