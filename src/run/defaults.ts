// What a run is like where nothing else is said, and the faults that it then has.

import { findNemesis } from '../../nemeses/index.ts';
import type { Workload, WorkloadSettings } from '../../workloads/workload.ts';
import { UsageError } from '../base/errors.ts';
import { borne } from '../faults/assumptions.ts';
import { missingFor } from '../faults/capabilities.ts';
import { obstacleTo } from '../faults/possible.ts';
import type { Nemesis } from '../faults/vocabulary/nemesis.ts';
import type { RunWarning } from '../results/run.ts';
import type { Capabilities, RuntimeName } from '../runtime/types.ts';
import { hasCustomNemeses } from '../system/application-nemeses.ts';
import { nodeNames } from '../system/node-names.ts';
import type { System } from '../system/system.ts';
import { unavailableDefault } from '../verdict/untested/nemeses.ts';
import { DEFAULT_RUNS_DIRECTORY } from './stored/runs-directory.ts';
import type { RunSpec } from './types.ts';

/** What is used where nothing else is said: neither on the command line nor by a planted bug. */
export const runDefaults = {
  nemesis: ['partition', 'kill', 'pause'],
  timeLimitMs: 15_000,
  /** The minimum for an application's default faults, which take turns. */
  applicationTimeLimitMs: 30_000,
  rate: 100,
  concurrency: 10,
  keys: 5,
  operationsPerKeyMax: 200,
  operationTimeoutMs: 2_000,
  /** Also the longest timeout that is derived from a rehearsal. */
  rehearsalTimeoutMs: 15_000,
  recoverWithinMs: 30_000,
  failoverWithinMs: 60_000,
  /** Only with `likeMaelstrom`. */
  maelstromRecoveryMs: 10_000,
  out: DEFAULT_RUNS_DIRECTORY,
} as const;

export interface DefaultNemeses {
  readonly nemeses: readonly Nemesis[];
  /** One for each default that the runtime lacks. */
  readonly notes: readonly string[];
  /** The same notes, as they are stored with a run. */
  readonly warnings?: readonly RunWarning[];
}

/** The default nemeses that the system tolerates and the runtime supports. */
export function defaultNemeses(
  capabilities: Capabilities | null,
  { system, nodes, options }: Pick<RunSpec, 'nodes' | 'options'> & { readonly system: System },
): DefaultNemeses {
  const canSkew =
    capabilities?.['skew-clock-offset'].available === true &&
    capabilities['skew-clock-offset'].onRequestOnly !== true &&
    capabilities['skew-clock-rate'].available;
  const usual: readonly string[] = [...runDefaults.nemesis, ...(canSkew ? ['clock'] : [])];
  const names = system.usualNemeses ?? usual;
  const tolerated = borne(names, system, options);
  // A single node has no links to cut.
  const all = tolerated
    .filter((name) => nodes > 1 || name !== 'partition')
    .flatMap((name) => findNemesis(name, system) ?? []);
  if (all.length === 0 && tolerated.includes('partition')) {
    throw new UsageError({
      message: `the only default nemesis of ${system.name} is partition, which needs at least 2 nodes`,
      hint: 'name the nemeses, such as kill, or none for a run without faults',
    });
  }
  if (capabilities !== null) {
    const found = availableDefaults(all, capabilities, { system, nodes });
    // Without `warnings`, no default is available, and the run is refused.
    if (found.warnings === undefined) return found;
    const warnings = [...found.warnings, ...unavailableClock(capabilities, system, options)];
    return { nemeses: found.nemeses, notes: warnings.map(({ text }) => text), warnings };
  }
  const kept = all.filter(({ isOptionalDefault }) => !isOptionalDefault);
  return { nemeses: kept.length > 0 ? kept : all, notes: [] };
}

/** A clock that is available only on request is not a default, so it has no warning. */
function unavailableClock(
  capabilities: Capabilities,
  system: System,
  options: RunSpec['options'],
): readonly RunWarning[] {
  const lack =
    missingFor('skew-clock-offset', capabilities) ?? missingFor('skew-clock-rate', capabilities);
  if (lack === null || system.usualNemeses !== undefined) return [];
  return borne(['clock'], system, options).map((name) => unavailableDefault(name, lack.reason));
}

/** Whether these are the defaults of `ordeal run`, or those of a campaign, which ignores the runtime. */
export function areDefaultNemeses(
  nemeses: readonly Nemesis[],
  capabilities: Capabilities | null,
  run: Parameters<typeof defaultNemeses>[1],
): boolean {
  const namesOf = (list: readonly Nemesis[]): string =>
    String(list.flatMap(({ name, isOptionalDefault }) => (isOptionalDefault ? [] : name)).sort());
  try {
    return [capabilities, null].some(
      (each) => namesOf(defaultNemeses(each, run).nemeses) === namesOf(nemeses),
    );
  } catch (error) {
    // The system has no default for this number of nodes.
    if (error instanceof UsageError) return false;
    throw error;
  }
}

/** One warning for each default nemesis that the runtime lacks, if the run has all other defaults. */
export function unavailableDefaults(
  capabilities: Capabilities,
  run: Parameters<typeof defaultNemeses>[1] & Pick<RunSpec, 'nemesis'>,
): readonly RunWarning[] {
  try {
    const { nemeses, warnings = [] } = defaultNemeses(capabilities, run);
    // A campaign has only the defaults that do not depend on the machine.
    const portable = defaultNemeses(null, run).nemeses.map(({ name }) => name);
    const expected = nemeses.filter(({ name }) => portable.includes(name));
    if (!expected.every(({ name }) => run.nemesis.includes(name))) return [];
    return warnings.filter(({ subject = '' }) => !run.nemesis.includes(subject));
  } catch (error) {
    // The system has no default for this number of nodes.
    if (error instanceof UsageError) return [];
    throw error;
  }
}

/**
 * Leaves out the defaults that the runtime lacks. Those that the user's config names stay, unless
 * they are optional, so the run is refused.
 */
export function availableDefaults(
  all: readonly Nemesis[],
  capabilities: Capabilities,
  { system, nodes }: { readonly system: System; readonly nodes: number },
): DefaultNemeses {
  const cluster = { system, nodes: system.nodes.names?.(nodes) ?? nodeNames({ nodes }) };
  const nemeses: Nemesis[] = [];
  const warnings: RunWarning[] = [];
  for (const nemesis of all) {
    const isOptional = nemesis.isOptionalDefault ?? !hasCustomNemeses(system);
    const obstacle = isOptional ? obstacleTo(nemesis, cluster, capabilities) : null;
    if (obstacle === null) nemeses.push(nemesis);
    else warnings.push(unavailableDefault(nemesis.name, obstacle.reason));
  }
  const notes = warnings.map(({ text }) => text);
  // A run without any fault would test nothing, so a refusal is better.
  return nemeses.length > 0 ? { nemeses, notes, warnings } : { nemeses: all, notes: [] };
}

/**
 * The part of the system's guarantee that this workload supports. Throws a `UsageError` if the
 * system's options contradict each other.
 */
export function promisedSettings(
  system: System,
  { settings: known = [] }: Workload,
  { options, nodes }: Pick<RunSpec, 'options' | 'nodes'>,
): WorkloadSettings {
  const { contradiction, ...promised } = system.promises?.(options, nodes) ?? {};
  if (contradiction !== undefined) throw new UsageError({ message: `--option: ${contradiction}` });
  const asked = known.filter((name) => promised[name] !== undefined);
  return Object.fromEntries(asked.map((name) => [name, promised[name]]));
}

/** The workloads whose promises the system keeps as it is set, the usual one first. */
export function keptWorkloads(
  system: System,
  { options, nodes }: Pick<RunSpec, 'options' | 'nodes'>,
): readonly string[] {
  return system.promises?.(options, nodes).workloads ?? system.workloads;
}

/** A run of a system with the defaults of `ordeal run`, without faults. */
export function usualSpec(system: System, runtime: RuntimeName, seed: number): RunSpec {
  const { concurrency, rate, timeLimitMs, keys, operationsPerKeyMax } = runDefaults;
  return {
    system: system.name,
    workload: system.workloads[0] ?? '',
    nemesis: [],
    runtime,
    seed,
    concurrency,
    rate,
    timeLimitMs,
    keys,
    operationsPerKeyMax,
    nodes: system.nodes.default,
    operationTimeoutMs: runDefaults.operationTimeoutMs,
    bugs: [],
    options: {},
    plan: null,
    profile: null,
    script: null,
    stopOnViolation: false,
  };
}
