// From the options of `ordeal run` to the spec of a run: what is not given comes from the finding
// or the planted bugs, then from the system, then from the defaults. Pure, but for what is passed
// in.

import type { Workload, WorkloadSettings } from '../../../workloads/workload.ts';
import { formatDuration } from '../../base/duration.ts';
import { UsageError } from '../../base/errors.ts';
import { count } from '../../base/text.ts';
import type { Nemesis } from '../../faults/vocabulary/nemesis.ts';
import { withProgram } from '../../registry/given-program.ts';
import {
  bugsNamed,
  findingNamed,
  NO_NEMESIS,
  nemesesNamed,
  systemNamed,
  workloadNamed,
} from '../../registry/named.ts';
import type { Registry } from '../../registry/registry.ts';
import {
  defaultNemeses,
  keptWorkloads,
  promisedSettings,
  runDefaults,
} from '../../run/defaults.ts';
import type { RunSpec } from '../../run/types.ts';
import type { FaultPlan } from '../../runtime/faults.ts';
import type { GivenProgram } from '../../runtime/implementation.ts';
import type { Capabilities, RuntimeName } from '../../runtime/types.ts';
import { type DrawnSetting, drawLoad } from '../../search/load.ts';
import type { Roughness } from '../../search/swarm.ts';
import { nodeNames } from '../../system/node-names.ts';
import type { Experiment, Finding, PlantedBug, System } from '../../system/system.ts';
import type { Zones } from '../../system/zones.ts';
import { readZonesFile } from '../given/zones-file.ts';
import type { RunOptions } from './options.ts';
import { systemOptionsFrom, systemOptionsText } from './system-options.ts';
import { workloadSettings } from './workload-settings.ts';

/** What the names on the command line stand for. Made before anything is asked of a runtime. */
export interface Chosen {
  readonly registry: Registry;
  readonly system: System;
  readonly workload: Workload;
  /** What is asked of the workload beyond the load; undefined where nothing is. */
  readonly settings: WorkloadSettings | undefined;
  readonly bugs: readonly PlantedBug[];
  readonly finding: Finding | null;
  /** What its nodes run in the place of what their definition says. */
  readonly program?: GivenProgram;
  /** Null where the defaults of the runtime are to be used. */
  readonly nemeses: readonly Nemesis[] | null;
  readonly nodes: number;
  /** Absent: where the system has them, or all in one place. */
  readonly zones?: Zones;
  /**
   * What was taken from the finding or the planted bugs, in words: `--nemesis partition,pause`;
   * empty where nothing was.
   */
  readonly taken: readonly string[];
}

/** Throws a `UsageError` where a name does not exist or does not fit. */
export function chooseParts(systemName: string, options: RunOptions, registry: Registry): Chosen {
  const program = programOf(options);
  const system = withProgram(systemNamed(systemName, registry), program);
  const bugs = bugsNamed(options.bug, system);
  const finding = options.finding === null ? null : findingNamed(options.finding, system);
  const experiment = experimentOf(finding, bugs);
  const taken: string[] = [];
  const take = <T>(given: T | null, name: string, value: T | undefined): T | null => {
    if (given !== null || value === undefined) return given;
    const text = String(value);
    taken.push(`--${name} ${text === '' ? NO_NEMESIS : text}`);
    return value;
  };
  const givenWorkload = take(options.workload, 'workload', experiment?.workload);
  const nemesis =
    options.plan === null
      ? take(options.nemesis, 'nemesis', experiment?.nemesis)
      : (options.nemesis ?? []);
  const nodes = take(options.nodes, 'nodes', experiment?.settings?.nodes) ?? system.nodes.default;
  if (nodes < system.nodes.minimum) {
    throw new UsageError({
      message: `--nodes: ${system.name} needs at least ${count(system.nodes.minimum, 'node')}, not ${nodes}`,
      hint: `it runs on ${system.nodes.default} by default`,
    });
  }
  if (nodes < 2 && nemesis?.includes('partition')) {
    throw new UsageError({
      message: 'nemesis partition needs at least 2 nodes, not 1',
      hint: 'raise --nodes, or leave partition out of --nemesis',
    });
  }
  const nemeses = nemesis === null ? null : nemesesNamed(nemesis, system);
  const zonal = nemeses?.find(({ needsZones }) => needsZones === true);
  if (zonal !== undefined && options.zones === null && system.zones === undefined) {
    throw new UsageError({
      message: `nemesis ${zonal.name} needs zones, and ${system.name} has none`,
      hint: '--zones FILE says which nodes are where',
    });
  }
  const systemOptions = {
    ...experiment?.settings?.options,
    ...systemOptionsFrom(options.option, system),
  };
  const [usualWorkload = ''] = keptWorkloads(system, { options: systemOptions, nodes });
  const found = workloadNamed(givenWorkload ?? usualWorkload, system, registry);
  const promised = promisedSettings(system, found, { options: systemOptions, nodes });
  const wanted = experiment?.consistency ?? promised.consistency;
  const consistency = take(options.consistency, 'consistency', wanted);
  const maxStaleness = options.maxStaleness ?? promised.maxStaleness ?? null;
  const names = nodeNames({ nodes, ...namesOf(system, nodes) });
  const zones = options.zones === null ? undefined : readZonesFile(options.zones, names);
  return {
    registry,
    system,
    workload: found,
    settings: workloadSettings(found, { ...options, consistency, maxStaleness }, [
      ...registry.workloads.values(),
    ]),
    bugs,
    finding,
    ...(program === undefined ? {} : { program }),
    nemeses,
    nodes,
    ...(zones === undefined ? {} : { zones }),
    taken,
  };
}

/** What its nodes are called, where that is not as usual. */
function namesOf({ nodes: { names } }: System, count: number): Pick<RunSpec, 'names'> {
  return names === undefined ? {} : { names: names(count) };
}

/** Throws a `UsageError` where two are given. */
function programOf({ image, binary }: RunOptions): GivenProgram | undefined {
  if (image === null) return binary === null ? undefined : { kind: 'command', path: binary };
  if (binary === null) return { kind: 'image', name: image };
  const hint = 'an image runs on docker, a binary on process';
  throw new UsageError({ message: '--image and --binary cannot both be given', hint });
}

/** That of the first of several bugs, with every nemesis that one of them needs. */
function experimentOf(finding: Finding | null, bugs: readonly PlantedBug[]): Experiment | null {
  const [bug] = bugs;
  if (finding !== null || bug === undefined) return finding;
  return { ...bug, nemesis: [...new Set(bugs.flatMap(({ nemesis }) => nemesis))] };
}

/** What only the runtime, the files and the host's entropy can tell. */
export interface Surroundings {
  readonly runtime: RuntimeName;
  readonly capabilities: Capabilities;
  readonly plan: FaultPlan | null;
  readonly drawSeed: () => number;
}

export interface PlannedRun {
  readonly spec: RunSpec;
  readonly nemeses: readonly Nemesis[];
  readonly taken: readonly string[];
  /** Settings that nobody gave: a swarm draws them. */
  readonly open: readonly DrawnSetting[];
}

/** What an experiment may set, and what nobody needs to type then. */
const SETTING_FLAGS = {
  concurrency: 'concurrency',
  keys: 'keys',
  timeLimitMs: 'time-limit',
  operationTimeoutMs: 'op-timeout',
} as const;

export function makeSpec(chosen: Chosen, options: RunOptions, around: Surroundings): PlannedRun {
  const { system, workload, bugs, finding, nodes } = chosen;
  const settings = experimentOf(finding, bugs)?.settings;
  const taken = [...chosen.taken];
  const setting = (given: number | null, name: keyof typeof SETTING_FLAGS): number => {
    if (given !== null) return given;
    const value = settings?.[name];
    if (value === undefined) return runDefaults[name];
    const text = name.endsWith('Ms') ? formatDuration(value) : String(value);
    taken.push(`--${SETTING_FLAGS[name]} ${text}`);
    return value;
  };
  const rate = options.rate === undefined ? (settings?.rate ?? runDefaults.rate) : options.rate;
  if (options.rate === undefined && settings?.rate !== undefined) taken.push(`--rate ${rate}`);
  const seed = options.seed ?? around.drawSeed();
  const roughness = roughnessOf(options, around.runtime);
  const given = systemOptionsFrom(options.option, system);
  const usual = Object.fromEntries(
    Object.entries(settings?.options ?? {}).filter(([name]) => !(name in given)),
  );
  if (Object.keys(usual).length > 0) taken.push(`--option ${systemOptionsText(usual)}`);
  const systemOptions = { ...usual, ...given };
  const nemeses =
    chosen.nemeses ??
    defaultNemeses(around.capabilities, { system, nodes, options: systemOptions });
  const spec: RunSpec = {
    system: system.name,
    workload: workload.name,
    nemesis: nemeses.map((nemesis) => nemesis.name),
    runtime: around.runtime,
    nodes,
    ...namesOf(system, nodes),
    ...(chosen.program === undefined ? {} : { program: chosen.program }),
    ...(chosen.zones === undefined ? {} : { zones: chosen.zones }),
    concurrency: setting(options.concurrency, 'concurrency'),
    rate,
    timeLimitMs: setting(options.timeLimit, 'timeLimitMs'),
    operationTimeoutMs: setting(options.opTimeout, 'operationTimeoutMs'),
    seed,
    bugs: bugs.map((bug) => bug.name),
    keys: setting(options.keys, 'keys'),
    operationsPerKeyMax: options.opsPerKey,
    ...(chosen.settings === undefined ? {} : { settings: chosen.settings }),
    ...(options.availability === null ? {} : { availability: options.availability }),
    ...(options.txnLength === null ? {} : { shape: { txnLengthMax: options.txnLength } }),
    options: systemOptions,
    plan: around.plan ?? finding?.plan ?? null,
    // A search draws a world for each seed.
    profile: roughness === 'calm' || options.seeds !== null ? null : roughness,
    script: null,
    stopOnViolation: options.stopOnViolation,
    ...(options.invariants === 'on' ? {} : { invariants: false }),
    liveness:
      options.liveness ?? settings?.liveness ?? (around.runtime === 'sim' ? 'core' : 'none'),
  };
  const open = roughness === 'calm' ? [] : openSettings(options, chosen);
  // A search draws for each seed.
  const drawn = options.seeds === null ? drawLoad(spec, open, system) : spec;
  return { spec: drawn, nemeses, taken, open };
}

/** A planted bug or a finding is run as its entry says, and a plan names nodes. */
function openSettings(options: RunOptions, chosen: Chosen): readonly DrawnSetting[] {
  if (options.bug.length > 0 || options.finding !== null) return [];
  // What it promises with them was settled for so many nodes.
  const isSettled = chosen.system.promises !== undefined && options.option.length > 0;
  const given: { readonly [Setting in DrawnSetting]: boolean } = {
    workload: options.workload !== null || chosen.settings !== undefined || options.stopOnViolation,
    nemesis: options.nemesis !== null || options.plan !== null,
    nodes: options.nodes !== null || options.plan !== null || options.zones !== null || isSettled,
    concurrency: options.concurrency !== null,
    rate: options.rate !== undefined,
    keys: options.keys !== null,
    operationTimeoutMs: options.opTimeout !== null,
    shape: options.txnLength !== null,
    options: false,
  };
  return (Object.keys(given) as DrawnSetting[]).filter((setting) => !given[setting]);
}

/**
 * What the world of a simulation is like. Throws a `UsageError` where something only a simulation
 * can do is asked.
 */
export function roughnessOf(options: RunOptions, runtime: RuntimeName): Roughness {
  const { seeds, world, messages, bail } = options;
  if (messages) refuseUnseenMessages(runtime);
  if (runtime !== 'sim') {
    const asked = [
      seeds === null ? null : '--seeds',
      world === null ? null : '--world',
      bail ? '--bail' : null,
    ].find((flag) => flag !== null);
    if (asked === undefined) return 'calm';
    throw new UsageError({
      message: `${asked} needs virtual time, and this run is on ${runtime}`,
      hint: 'add --runtime sim',
    });
  }
  return world ?? (seeds === null ? 'calm' : 'swarm');
}

/** Throws a `UsageError` where messages travel past the harness. */
export function refuseUnseenMessages(runtime: RuntimeName): void {
  if (runtime !== 'docker') return;
  throw new UsageError({
    message:
      '--messages needs a runtime that carries the messages itself, and this run is on docker',
    hint: 'add --runtime process or --runtime sim',
  });
}
