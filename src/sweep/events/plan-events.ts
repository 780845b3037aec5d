// Decides which scenarios and faults apply to a system, before its first cluster has started.

import { OBSERVE_PROGRESS } from '../../../checkers/rules/rule.ts';
import { besideMain, type Scenario, scenarios, suits } from '../../../nemeses/scenario/catalog.ts';
import { canChurn } from '../../../nemeses/scenario/churn/draw-rounds.ts';
import { CHURN, churnWith } from '../../../nemeses/scenario/churn/entry.ts';
import { FIXED, type LeaderKind, WITH_LEADER } from '../../../nemeses/scenario/entry.ts';
import {
  faultsIn,
  stepFaultRecords,
  transfersIn,
  unaimedFields,
} from '../../../nemeses/scenario/step-faults.ts';
import { findScenario, hasTarget } from '../../../nemeses/scenario/targets.ts';
import { CapabilityError, UsageError } from '../../base/errors.ts';
import { borne } from '../../faults/assumptions.ts';
import { type Lack, missingFor } from '../../faults/capabilities.ts';
import { changeProblems } from '../../faults/plan/changes.ts';
import { NO_TOLERANCE } from '../../faults/vocabulary/nemesis.ts';
import { type ScenarioStep, type StepFault, stepFaults } from '../../faults/vocabulary/scenario.ts';
import { hasServers } from '../../registry/node-kind.ts';
import type { RunWarning } from '../../results/run.ts';
import type { SweepLevel } from '../../run/points/types.ts';
import type { RunSpec } from '../../run/types.ts';
import type { Capabilities } from '../../runtime/types.ts';
import type { Chosen } from '../../spec/choose-parts.ts';
import { suppliedLoad } from '../../spec/load-settings.ts';
import { systemOptionsFrom, systemOptionsText } from '../../spec/system-options.ts';
import { APPLICATION_NEMESES, hasCustomNemeses } from '../../system/application-nemeses.ts';
import { plainMap } from '../../system/cluster-map.ts';
import { declaresFixedPrimary } from '../../system/failover.ts';
import { nodeNames } from '../../system/node-names.ts';
import { oneShotNemeses } from '../../system/race-operations.ts';
import { declaredMap } from '../../system/replication.ts';
import { faultsLeftOut, nemesisWithoutScenario } from '../../verdict/untested/nemeses.ts';
import { type PlannedRaces, planRaces, transitionsWith } from '../races/plan-races.ts';
import { fitsGroup, mainGroup } from './cluster-groups.ts';
import { rejoinGaps } from './rejoin-gaps.ts';

/** Lower than that of a run, because several clusters share the processors. */
const RATE = 40;

export interface PlannedEvents {
  /** For the main group. */
  readonly scenarios: readonly Scenario[];
  /** The entries of the two catalogs whose faults are available. The map selects among them. */
  readonly catalog: readonly Scenario[];
  readonly besideMain: readonly Scenario[];
  /** Set if the sweep includes the level `races`. */
  readonly races?: PlannedRaces | undefined;
  readonly faults: readonly StepFault[];
  /** The custom nemesis that transfers the leadership. */
  readonly transfer?: string | undefined;
  readonly watchesFiles: boolean;
  readonly rate: RunSpec['rate'];
  /** The system's options in scenarios. */
  readonly options: RunSpec['options'];
  readonly notes: readonly string[];
  /** For the nemeses that this runtime does not support. */
  readonly warnings: readonly RunWarning[];
  /** The nemeses that are left out because the host lacks FUSE. They share one warning. */
  readonly withoutFuse: readonly string[];
}

/** Whether the workload consists of an application's actions and checks. */
export function hasActions({ workload }: Chosen): boolean {
  return OBSERVE_PROGRESS in workload.operations;
}

export function planEvents(
  chosen: Chosen,
  spec: RunSpec,
  capabilities: Capabilities,
  levels: readonly SweepLevel[] = [],
  noFuse: Lack | null = null,
): PlannedEvents {
  const notes = new Set<string>();
  const warnings: RunWarning[] = [];
  const withoutFuse = new Set<string>();
  const sharingGaps = new Map<Lack, Set<string>>();
  const faults = stepFaults.filter((name) => {
    if (!isDeclared(name, chosen, spec)) return false;
    const { nemesis, variantOf, isOptIn, needsPods } = stepFaultRecords[name];
    if (needsPods && missingFor('cut-outside', capabilities) !== null) return false;
    const uncertainty = uncertaintyOf(name, capabilities, chosen);
    const lack = lackOf(name, capabilities) ?? uncertainty;
    const exclusion = exclusionOf(name, chosen);
    if (variantOf !== undefined && !isListedVariant(name, chosen))
      return (exclusion ?? lack) === undefined;
    // Its nemesis remains available, so `rejoinGaps` or the limit for FUSE names only this fault.
    if (isOptIn && exclusion === undefined) {
      if (lack === noFuse) withoutFuse.add(name);
      return lack === undefined;
    }
    if (exclusion === undefined && lack === noFuse) {
      refuseIfNamed(nemesis.name, chosen, lack);
      withoutFuse.add(nemesis.name);
      return false;
    }
    if (exclusion === undefined && lack !== undefined && (lack.cause || uncertainty)) {
      // Other faults of its nemesis may remain.
      sharingGaps.getOrInsert(lack, new Set()).add(needsPods || uncertainty ? name : nemesis.name);
      return false;
    }
    const reason = exclusion ?? (lack && `${lack.reason}; ${lack.remedy}`);
    if (reason === undefined) return true;
    const warning = nemesisWithoutScenario(nemesis.name, reason);
    notes.add(warning.text);
    if (exclusion === undefined) warnings.push(warning);
    return false;
  });
  for (const [lack, names] of sharingGaps) {
    const warning = faultsLeftOut([...names], lack);
    notes.add(warning.text);
    warnings.push(warning);
  }
  const { system } = chosen;
  const nodes = nodeNames(spec);
  const map = declaredMap(system, nodes, spec.options) ?? plainMap(nodes);
  const main = mainGroup(map, spec);
  // The first cluster may then show a leader, which needs fewer scenarios.
  const kind = (main.topology ?? system.recovery?.topology) === 'leaderless' ? 'none' : 'hidden';
  // Only servers are known to keep a longer log in memory than on disk.
  const mayRestart = faults.includes('kill') && hasServers(system);
  const isFixed = kind !== 'none' && declaresFixedPrimary(system, main);
  const hasFixed = map.groups.some((group) => declaresFixedPrimary(system, group));
  const transfer = transferOf(chosen);
  const adapt = (catalog: readonly Scenario[]): readonly Scenario[] =>
    catalog
      .flatMap((scenario) => {
        if (scenario.name === CHURN) return canChurn(faults) ? churnWith(faults) : [];
        if (transfersIn(scenario).length === 0) return scenario;
        return transfer === undefined ? [] : withTransfer(scenario, transfer);
      })
      .map((scenario) =>
        mayRestart ? scenario : { ...scenario, steps: scenario.steps.map(withoutRestart) },
      )
      .map((scenario) =>
        scenario.mayNeedOperator && system.afterOutage === undefined
          ? { ...scenario, leaders: [...WITH_LEADER, ...FIXED] }
          : scenario,
      )
      .map((scenario) =>
        hasFixed && suits(scenario, 'fixed')
          ? { ...scenario, steps: scenario.steps.map(withoutNeedForFailover) }
          : scenario,
      )
      .map((scenario) => ({ ...scenario, steps: withPossiblePromotions(scenario.steps, faults) }))
      .filter((scenario) => faultsIn(scenario).every((name) => faults.includes(name)));
  // The config may be wrong about a fixed primary, so the scenarios with a failover stay possible.
  const led: readonly LeaderKind[] = isFixed ? ['known', 'fixed'] : ['known'];
  const suitsLed = (scenario: Scenario): boolean => led.some((each) => suits(scenario, each));
  const suitsMain = (scenario: Scenario): boolean =>
    (suits(scenario, kind) || (kind === 'hidden' && suitsLed(scenario))) &&
    fitsGroup(scenario, main, map);
  const catalog = adapt(scenarios);
  const possible = catalog.filter(suitsMain);
  if (exclusionOf('rejoin-node', chosen) === undefined && !withoutFuse.has('rejoin-node')) {
    const gaps = rejoinGaps(system, {
      possible,
      faults,
      lack: lackOf('rejoin-node', capabilities),
    });
    for (const { text } of gaps) notes.add(text);
    warnings.push(...gaps);
  }
  const races = levels.includes('races')
    ? planRaces(chosen, adapt(transitionsWith(faults)).filter(suitsMain), capabilities)
    : undefined;
  const certain = possible.filter((scenario) => kind === 'none' || suitsLed(scenario));
  const performed = races && levels.length === 1 ? races.transitions : certain;
  refuseUnused(chosen, performed, [...notes], races);
  const isDefaultRate = suppliedLoad(chosen).rate === undefined && hasServers(chosen.system);
  if (
    withoutFuse.has('power') &&
    faults.includes('kill') &&
    possible.some(({ name }) => name === CHURN)
  )
    notes.add('without FUSE, churn kills nodes instead of crashing them during their syncs');
  const defaults = scenarioDefaults(chosen, spec);
  if (Object.keys(defaults).length > 0)
    notes.add(`the scenarios run with --option ${systemOptionsText(defaults)}`);
  return {
    // The first cluster may begin with the first of them.
    scenarios: isFixed
      ? possible.toSorted((a, b) => Number(suits(b, 'fixed')) - Number(suits(a, 'fixed')))
      : possible,
    catalog,
    besideMain: adapt(besideMain),
    races,
    options: { ...defaults, ...spec.options },
    faults,
    transfer,
    watchesFiles: missingFor('file-faults', capabilities) === null,
    rate: isDefaultRate ? RATE : spec.rate,
    notes: [...notes],
    warnings,
    withoutFuse: [...withoutFuse],
  };
}

/** The first capability that this fault needs and the runtime lacks. */
function lackOf(name: StepFault, capabilities: Capabilities): Lack | undefined {
  const needs = stepFaultRecords[name].nemesis.needs(unaimedFields(name));
  return needs.flatMap((need) => missingFor(need, capabilities) ?? [])[0];
}

/** One cluster that refuses a fault at its start would end the sweep, so the user must ask for it. */
function uncertaintyOf(
  name: StepFault,
  capabilities: Capabilities,
  { system, request }: Chosen,
): Lack | undefined {
  const { nemesis } = stepFaultRecords[name];
  if ((request.nemesis ?? system.usualNemeses)?.includes(nemesis.name)) return undefined;
  return nemesis.needs(unaimedFields(name)).flatMap((need): Lack[] => {
    const capability = capabilities[need];
    const uncertainty = capability?.available ? capability.uncertainty : undefined;
    return uncertainty ? [{ available: false, ...uncertainty }] : [];
  })[0];
}

/** A nemesis in `--nemesis` is required. One of the config's is a limit, so one config serves all hosts. */
function refuseIfNamed(name: string, { request }: Chosen, lack: Lack): void {
  if (!request.nemesis?.includes(name)) return;
  throw new CapabilityError({
    message: `this host does not support the nemesis ${name}: ${lack.reason}`,
    hint: `${lack.remedy}; or remove ${name} from --nemesis`,
  });
}

export function plannedScenario(
  events: PlannedEvents | undefined,
  name: string,
): Scenario | undefined {
  const { scenarios = [], catalog = [], besideMain = [], races } = events ?? {};
  const ofGroup = hasTarget(name) ? catalog : scenarios;
  return findScenario([...ofGroup, ...besideMain, ...(races?.transitions ?? [])], name);
}

/** For the options that the user has not set. */
function scenarioDefaults({ system }: Chosen, { options }: RunSpec): RunSpec['options'] {
  const entries = (system.options ?? []).flatMap(({ name, scenarioDefault }) =>
    scenarioDefault === undefined || name in options ? [] : [[name, scenarioDefault]],
  );
  return systemOptionsFrom(Object.fromEntries(entries), system);
}

/** Without a list of nemeses it still runs, unlike a race's operation: an election is always tolerated. */
function transferOf({ system, request }: Chosen): string | undefined {
  const selected = oneShotNemeses(system, request.nemesis ?? system.usualNemeses);
  return selected.find(({ deposesLeader }) => deposesLeader)?.name;
}

function withTransfer(scenario: Scenario, transfer: string): Scenario {
  return {
    ...scenario,
    steps: scenario.steps.map((step) => ('transfer' in step ? { transfer } : step)),
  };
}

function withoutRestart(step: ScenarioStep): ScenarioStep {
  return 'await' in step && step.restart ? { await: step.await } : step;
}

function withoutNeedForFailover(step: ScenarioStep): ScenarioStep {
  return 'await' in step && step.await === 'failover' ? { ...step, unlessFixed: true } : step;
}

export function withPossiblePromotions(
  steps: readonly ScenarioStep[],
  faults: readonly StepFault[],
): readonly ScenarioStep[] {
  return steps.filter((step) => !('promote' in step) || faults.includes('isolate'));
}

/** A wiped disk and a membership change need a declaration in the system. */
function isDeclared(name: StepFault, { system }: Chosen, spec: RunSpec): boolean {
  const { nemesis } = stepFaultRecords[name];
  const nodes = nodeNames(spec);
  const fault = { id: name, kind: nemesis.name, at: 0, until: 1, ...unaimedFields(name) };
  const untolerated = nemesis.unbearable?.(fault, nodes, system.disks ?? NO_TOLERANCE) ?? [];
  return untolerated.length === 0 && changeProblems([fault], { system, nodes }).length === 0;
}

/** Whether the user lists a nemesis that only this fault of churn uses. */
function isListedVariant(fault: StepFault, { system, request }: Chosen): boolean {
  const { nemesis, variantOf = fault } = stepFaultRecords[fault];
  const listed = request.nemesis ?? system.usualNemeses ?? [];
  return nemesis !== stepFaultRecords[variantOf].nemesis && listed.includes(nemesis.name);
}

function exclusionOf(fault: StepFault, chosen: Chosen): string | undefined {
  const { system, request, options } = chosen;
  const { nemesis, discardsCopy, variantOf } = stepFaultRecords[fault];
  const { name, includes = [], procedure } = nemesis;
  if (request.nemesis !== undefined)
    return request.nemesis.includes(name) ? undefined : '--nemesis does not list it';
  if (borne([name], system, options).length === 0)
    return 'the system assumes that such faults do not occur';
  if (variantOf !== undefined && !isListedVariant(fault, chosen)) {
    // Listing `kill` permits a power loss, but not one that tears writes.
    const usual = stepFaultRecords[variantOf].nemesis.name;
    const isListed = !hasCustomNemeses(system) || system.usualNemeses?.includes(usual);
    return isListed ? exclusionOf(variantOf, chosen) : "it is not among the config's nemeses";
  }
  // A declared tolerance is a request in itself.
  if ((procedure ?? discardsCopy) !== undefined) return undefined;
  const isIn = (list: readonly string[] = []): boolean =>
    [name].concat(includes).some((each) => list.includes(each));
  if (hasCustomNemeses(system))
    return isIn(system.usualNemeses) ? undefined : "it is not among the config's nemeses";
  if (system.groups === undefined || !hasActions(chosen) || isIn(APPLICATION_NEMESES))
    return undefined;
  return "it is not among an application's default nemeses";
}

function refuseUnused(
  { request }: Chosen,
  possible: readonly Scenario[],
  notes: readonly string[],
  races: PlannedRaces | undefined,
): void {
  const used = possible.flatMap(faultsIn).map((name) => stepFaultRecords[name].nemesis.name);
  used.push(...(races?.operations ?? []), ...possible.flatMap(transfersIn));
  const unused = request.nemesis?.find((name) => !used.includes(name));
  if (request.nemesis === undefined || (unused === undefined && possible.length > 0)) return;
  throw new UsageError({
    message: `--nemesis: no scenario for this system uses ${unused ?? 'only these nemeses'}`,
    hint:
      notes.find((note) => note.includes(`nemesis ${unused}:`)) ??
      notes.find((note) => note.includes(` ${unused} faults`)) ??
      `scenarios use partition, kill, pause, restart, packet and upgrade, and combine partition with power, clock, disk and membership${races ? '; races use partition, kill and one-shot custom nemeses' : ''}`,
  });
}
