// What hunts on other machines have found, brought here: a simulation is the same everywhere, so a
// blob needs to hold no more of a run than what it was made of.

import { existsSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { hostTimestamp } from '../../base/clock.ts';
import type { Merged } from '../../campaign/merge.ts';
import { outcomeOfEnd } from '../../campaign/run-end.ts';
import type { Attempt, CellResult, PlannedCell } from '../../campaign/types.ts';
import { bundled, findSystem } from '../../registry/registry.ts';
import { createRunDirectory } from '../../run/stored/stored-run.ts';
import { simulate } from '../../search/simulate.ts';
import { keysOf } from '../../verdict/outcome.ts';

interface KeepOptions {
  readonly out: string;
  readonly version: string;
  /** Whether simulated cells that failed are stored too, and not only the failures of hunts. */
  readonly includeCells?: boolean;
}

/**
 * Stores one run of each way to fail below `out`, unless it lies there already. Those of another
 * version of Ordeal, and of systems that do not come with it, stay where they were found.
 */
export async function keepFoundRuns(
  { plan, results }: Pick<Merged, 'plan' | 'results'>,
  { out, version, includeCells = false }: KeepOptions,
): Promise<readonly CellResult[]> {
  const kept = new Set<string>();
  const simulated = plan.cells.filter(
    ({ spec, hunt, sweep, regression }) => spec.runtime === 'sim' && !hunt && !sweep && !regression,
  );
  const cells = new Map(includeCells ? simulated.map((cell) => [cell.id, cell]) : []);
  const keep = async (attempt: Attempt, cell?: PlannedCell): Promise<Attempt> => {
    const { end, directory } = attempt;
    if (end.kind !== 'judged') return attempt;
    const spec = end.spec ?? (end.verdict === cell?.expect ? undefined : cell?.spec);
    if (spec === undefined) return attempt;
    const way = JSON.stringify([spec.system, ...keysOf(outcomeOfEnd(end))]);
    if (directory !== null && existsSync(join(resolve(out), directory))) {
      kept.add(way);
      return attempt;
    }
    // A user's system may have the name of a bundled one.
    const isCustom = plan.definitions?.[spec.system] !== undefined;
    const isHere =
      !isCustom && plan.version === version && findSystem(spec.system, bundled) !== undefined;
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
    for (const attempt of result.attempts) attempts.push(await keep(attempt, cells.get(result.id)));
    here.push({ ...result, attempts });
  }
  return here;
}
