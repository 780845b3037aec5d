// The first step from a request to a spec: looks up the names in the request and checks that they
// fit together. It needs no runtime, so mistakes are reported before anything starts.

import { modelNamed, modelNames } from '../../checkers/elle/models.ts';
import type { Workload, WorkloadSettings } from '../../workloads/workload.ts';
import { UsageError } from '../base/errors.ts';
import type { JsonObject } from '../base/json.ts';
import { hintFor } from '../base/suggest.ts';
import { count } from '../base/text.ts';
import { requireSupport } from '../faults/plan/changes.ts';
import type { Nemesis } from '../faults/vocabulary/nemesis.ts';
import { refuseOtherProtocols, withNodeNames, withProgram } from '../registry/given-program.ts';
import {
  bugsNamed,
  findingNamed,
  nemesesNamed,
  requirePackages,
  systemNamed,
  workloadNamed,
} from '../registry/named.ts';
import type { Registry } from '../registry/registry.ts';
import { keptWorkloads, promisedSettings } from '../run/defaults.ts';
import type { GivenProgram } from '../runtime/implementation.ts';
import { nodeNames, usualNodes } from '../system/node-names.ts';
import type { Experiment, Finding, PlantedBug, System } from '../system/system.ts';
import { requireVariables } from '../system/variables.ts';
import type { Zones } from '../system/zones.ts';
import type { SpecSettings, TestRequest } from './request.ts';
import { systemOptionsFrom } from './system-options.ts';
import { workloadSettings } from './workload-settings.ts';
import { readZones } from './zones-file.ts';

/** A request with its names resolved. */
export interface Chosen {
  readonly request: TestRequest;
  /** Defaults for settings that the request leaves out: from the finding or the planted bugs. */
  readonly inherited: SpecSettings;
  readonly registry: Registry;
  readonly system: System;
  readonly workload: Workload;
  /** Undefined if the workload runs with its own defaults. */
  readonly settings: WorkloadSettings | undefined;
  readonly bugs: readonly PlantedBug[];
  readonly finding: Finding | null;
  /** The image or binary that replaces the one in the system's definition. */
  readonly program: GivenProgram | undefined;
  /** Null if the defaults apply, which depend on the runtime. */
  readonly nemeses: readonly Nemesis[] | null;
  readonly nodes: number;
  /** Undefined if the system's own zones apply, or none. */
  readonly zones: Zones | undefined;
  /** The values of the system's options. */
  readonly options: JsonObject;
}

/**
 * Throws a `UsageError` if a name does not exist or does not fit. For `onUndeclaredOption`, see
 * `systemOptionsFrom`.
 */
export function chooseParts(
  request: TestRequest,
  registry: Registry,
  onUndeclaredOption?: (error: UsageError) => void,
): Chosen {
  const program = programOf(request);
  const defined = withProgram(systemNamed(request.system, registry), program);
  requireVariables(defined.variables?.());
  const bugs = bugsNamed(request.bugs ?? [], defined);
  const finding = request.finding === undefined ? null : findingNamed(request.finding, defined);
  const experiment = finding ?? experimentOf(bugs);
  const inherited = experiment === null ? {} : inheritedFrom(experiment, request);

  const nodes =
    request.nodes ?? request.nodeNames?.length ?? inherited.nodes ?? defined.nodes.default;
  refuseTooFewNodes(nodes, defined);
  if (request.likeMaelstrom === true) refuseOtherProtocols(defined);
  const system = withNodeNames(defined, nodes, request.nodeNames);
  const nemesis = request.nemesis ?? (request.plan === undefined ? inherited.nemesis : []);
  const nemeses = nemesis === undefined ? null : nemesesNamed(nemesis, system);
  refuseImpossibleNemeses(nemeses ?? [], nodes, request, system);

  const options = {
    ...inherited.options,
    ...systemOptionsFrom(request.options ?? {}, system, onUndeclaredOption),
  };
  const [defaultWorkload = ''] = keptWorkloads(system, { options, nodes });
  const workloadName = request.workload ?? inherited.workload ?? defaultWorkload;
  const { workload, settings, consistency } = chooseWorkload(
    workloadName,
    { request, inherited, registry, system, options, nodes },
    experiment,
  );

  const names = system.nodes.names?.(nodes) ?? nodeNames({ nodes });
  const zones = request.zones === undefined ? undefined : readZones(request.zones, names);
  return {
    request,
    inherited: { ...inherited, consistency },
    registry,
    system,
    workload,
    settings,
    bugs,
    finding,
    program,
    nemeses,
    nodes,
    zones,
    options,
  };
}

/** The workload with its settings, and the models that it inherits. Throws like `chooseParts`. */
export function chooseWorkload(
  workloadName: string,
  parts: Pick<Chosen, 'request' | 'inherited' | 'registry' | 'system' | 'options' | 'nodes'>,
  experiment: Experiment | null = null,
): Pick<Chosen, 'workload' | 'settings'> & Pick<SpecSettings, 'consistency'> {
  const { request, inherited, registry, system, options, nodes } = parts;
  const workload = workloadNamed(workloadName, system, registry);
  requirePackages(system, workloadName);
  const promised = promisedSettings(system, workload, { options, nodes });
  const hasStaleness = workload.settings?.includes('maxStaleness') === true;
  const hasModels = workload.settings?.includes('consistency') === true;
  // The experiment's models were chosen for its own workload.
  const consistency =
    hasModels || request.workload === undefined ? inherited.consistency : undefined;
  const requested = {
    consistency:
      modelsNamed(request.consistency) ??
      (consistency ?? promised.consistency)?.map((name) => modelNamed(name) ?? name) ??
      null,
    bufferedWrites: request.bufferedWrites ?? promised.bufferedWrites ?? null,
    negativeBalances: request.negativeBalances ?? promised.negativeBalances ?? null,
    atLeastOnce: request.atLeastOnce ?? promised.atLeastOnce ?? null,
    maxStaleness:
      request.maxStalenessMs ??
      promised.maxStaleness ??
      (hasStaleness ? experiment?.maxStaleness : null) ??
      null,
    maxVersionsBehind: request.maxVersionsBehind ?? promised.maxVersionsBehind ?? null,
  };
  const settings = workloadSettings(
    workload,
    requested,
    [...registry.workloads.values()],
    promised,
  );
  return { workload, settings, consistency };
}

function programOf({ image, binary }: SpecSettings): GivenProgram | undefined {
  if (image === undefined) {
    return binary === undefined ? undefined : { kind: 'command', path: binary };
  }
  if (binary === undefined) return { kind: 'image', name: image };
  const hint = 'use --image with the docker runtime, or --binary with the process runtime';
  throw new UsageError({ message: '--image and --binary cannot be used together', hint });
}

/** The experiment of the first bug, with the nemeses of all of them. */
function experimentOf(bugs: readonly PlantedBug[]): Experiment | null {
  const [first] = bugs;
  if (first === undefined) return null;
  return { ...first, nemesis: [...new Set(bugs.flatMap(({ nemesis }) => nemesis))] };
}

/** The settings of an experiment that the request does not override. */
function inheritedFrom(experiment: Experiment, request: SpecSettings): SpecSettings {
  const { workload, nemesis, consistency } = experiment;
  const { options = {}, ...settings } = experiment.settings ?? {};
  const offered = {
    workload,
    nemesis: request.plan === undefined ? nemesis : undefined,
    consistency,
    ...settings,
  };
  return { ...missingIn(request, offered), options: missingIn(request.options ?? {}, options) };
}

function missingIn<T extends object>(given: Partial<Record<keyof T, unknown>>, offered: T): T {
  const entries = Object.entries(offered).filter(([name]) => given[name as keyof T] === undefined);
  return Object.fromEntries(entries) as T;
}

function refuseTooFewNodes(nodes: number, { name, nodes: limits }: System): void {
  if (nodes >= limits.minimum) return;
  throw new UsageError({
    message: `--nodes: ${name} needs at least ${count(limits.minimum, 'node')}, got ${nodes}`,
    hint: `the default is ${limits.default}`,
  });
}

function refuseImpossibleNemeses(
  nemeses: readonly Nemesis[],
  nodes: number,
  { zones }: SpecSettings,
  system: System,
): void {
  if (nodes < 2 && nemeses.some(({ name }) => name === 'partition')) {
    throw new UsageError({
      message: 'nemesis partition needs at least 2 nodes, got 1',
      hint: 'raise --nodes, or remove partition from --nemesis',
    });
  }
  requireSupport(nemeses, { system, nodes: usualNodes({ ...system.nodes, default: nodes }) });
  const zonal = nemeses.find(({ needsZones }) => needsZones === true);
  if (zonal !== undefined && zones === undefined && system.zones === undefined) {
    throw new UsageError({
      message: `nemesis ${zonal.name} needs zones, and ${system.name} has none`,
      hint: 'assign nodes to zones with --zones FILE',
    });
  }
}

/** Resolves aliases such as `PL-3`. An empty list counts as missing, as it would check nothing. */
function modelsNamed(names: readonly string[] = []): readonly string[] | undefined {
  if (names.length === 0) return undefined;
  return names.map((name) => {
    const model = modelNamed(name);
    if (model !== undefined) return model;
    const message = `unknown consistency model '${name}'`;
    throw new UsageError({ message, hint: hintFor(name, modelNames) });
  });
}
