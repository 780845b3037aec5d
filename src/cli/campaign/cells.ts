// Executes the cells of a campaign. Simulated runs and hunts use worker threads. Sweeps, regression
// tests and runs of real nodes start in this thread.

import pLimit from 'p-limit';
import { hostTimestamp } from '../../base/clock.ts';
import { InterruptedError } from '../../base/errors.ts';
import { hunt } from '../../campaign/hunt.ts';
import { regressionCell } from '../../campaign/regressions.ts';
import { endOfError, endOfResults } from '../../campaign/run-end.ts';
import type { RunnerOptions } from '../../campaign/runner.ts';
import { SimPool } from '../../campaign/sim-pool.ts';
import { sweepCell, sweepJobs } from '../../campaign/sweep.ts';
import type { PlannedCell } from '../../campaign/types.ts';
import { executeRun, executionOf } from '../../launch/execute.ts';
import { nodeKindOf } from '../../registry/node-kind.ts';
import type { Registry } from '../../registry/registry.ts';
import { availableDefaults } from '../../run/defaults.ts';
import { invalidOutcomeOf } from '../../run/interruption.ts';
import { partsOf } from '../../run/parts.ts';
import type { RunSpec } from '../../run/types.ts';
import { chooseRuntime } from '../../runtime/choose-runtime.ts';
import type { Runtime, RuntimeName } from '../../runtime/types.ts';
import type { Found } from '../../search/confirm.ts';
import type { SoftwareOptions } from '../../software/types.ts';
import { continueInside } from '../continue-inside.ts';

export interface CellMaker {
  readonly perform: RunnerOptions['perform'];
  /** Every runtime that the cells use. */
  readonly runtimes: ReadonlyMap<RuntimeName, Runtime>;
  close(): Promise<void>;
}

export interface CellContext {
  readonly registry: Registry;
  readonly version: string;
  /** The folder that hunts share; null: each is by itself. */
  readonly corpus: string | null;
  /** The user's limit of parallel clusters. */
  readonly clusterJobs?: number | null;
  readonly software?: SoftwareOptions;
  /** See `PlannedCampaign`. */
  readonly defaulted: ReadonlySet<string>;
  readonly note: (text: string) => void;
}

/**
 * Finds every runtime that the cells need. Rejects with a `HarnessError` where one cannot be had.
 */
export async function createCellMaker(
  cells: readonly PlannedCell[],
  context: CellContext,
): Promise<CellMaker> {
  const { registry, version, corpus, note, clusterJobs = null } = context;
  const clusterCells = cells.filter(
    ({ spec, regression }) => spec.runtime !== 'sim' && !regression,
  ).length;
  const chosen = new Map<RuntimeName, Runtime>();
  for (const name of new Set(cells.map(({ spec }) => spec.runtime))) {
    const kinds = cells
      .filter(({ spec }) => spec.runtime === name)
      .map(({ spec }) => nodeKindOf(partsOf(spec, registry).system, spec));
    const { runtime } = await chooseRuntime(name, kinds, { progress: note, continueInside });
    chosen.set(name, runtime);
    if (name === 'sim') continue;
    // Whatever takes long the first time, such as building an image, belongs to no cell.
    for (const kind of kinds) await runtime.capabilities(kind);
  }
  const runtimes = new Map([...chosen].filter(([name]) => name !== 'sim'));
  const reduced = await reduceDefaults(cells, runtimes, context);
  const pool = new SimPool(registry);
  /** The runner stores a failure of a hunt by performing its spec as a cell. */
  const hunted = new WeakMap<RunSpec, Found>();
  // Simulated sweeps run in this thread, where each would use up the others' time limits.
  const oneAtATime = pLimit(1);
  return {
    async perform(
      { id, spec, hunt: planned, sweep, regression, expect, known },
      directory,
      signal,
      keep,
    ) {
      if (regression !== undefined) {
        const runtime = chosen.get(spec.runtime) as Runtime;
        const place = { registry, runtime, directory, signal, jobs: clusterJobs ?? 1 };
        return regressionCell({ ...regression, spec }, place);
      }
      const runtime = runtimes.get(spec.runtime);
      if (sweep !== undefined) {
        const policy = { expect, known, today: hostTimestamp().slice(0, 10) };
        const place = { ...context.software, registry, directory, signal, policy };
        if (runtime !== undefined) {
          const jobs = sweepJobs({ spec, sweep }, { clusterJobs, clusterCells }, registry);
          return sweepCell(sweep, { ...place, runtime, jobs });
        }
        const simulator = await chooseRuntime('sim', [], { progress: note });
        return oneAtATime(() => sweepCell(sweep, { ...place, runtime: simulator.runtime }));
      }
      if (planned !== undefined) {
        const found = (failed: RunSpec, result: Found): void => {
          hunted.set(failed, result);
          keep(failed);
        };
        return hunt(
          { ...planned, spec },
          { ...context.software, registry, version, corpus, note, found, signal },
        );
      }
      if (runtime === undefined)
        return pool.simulate({ spec, directory, found: hunted.get(spec) }, signal);
      const nemesis = reduced.get(id);
      const actual = { ...spec, nemesis: nemesis ?? spec.nemesis };
      try {
        const execution = { ...executionOf(actual, registry), runtime, directory, signal };
        const { results } = await executeRun(execution).catch(invalidOutcomeOf);
        return { ...endOfResults(results), ...(nemesis && { nemesis }) };
      } catch (error) {
        if (error instanceof InterruptedError) throw error;
        return endOfError(error);
      }
    },
    runtimes: chosen,
    close: () => pool.close(),
  };
}

/**
 * By cell id, the remaining nemeses of the cells whose runtime lacks a default. The plan itself
 * stays the same on every machine, so that shards can be merged.
 */
async function reduceDefaults(
  cells: readonly PlannedCell[],
  runtimes: ReadonlyMap<RuntimeName, Runtime>,
  { registry, defaulted, note }: CellContext,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const reduced = new Map<string, readonly string[]>();
  const texts = new Set<string>();
  for (const { id, spec } of cells) {
    const runtime = runtimes.get(spec.runtime);
    if (runtime === undefined || !defaulted.has(id)) continue;
    const { system, nemeses: all } = partsOf(spec, registry);
    const capabilities = await runtime.capabilities(nodeKindOf(system, spec));
    const { nemeses, notes } = availableDefaults(all, capabilities, { system, nodes: spec.nodes });
    const names = nemeses.map(({ name }) => name);
    if (names.length < all.length) reduced.set(id, names);
    for (const text of notes) texts.add(`${spec.system} on ${spec.runtime}: ${text}`);
  }
  for (const text of texts) note(text);
  return reduced;
}
