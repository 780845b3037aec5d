// Chooses the kinds of points that a sweep covers, and refuses those that it cannot.

import { usesFootprints } from '../../checkers/footprints/reading.ts';
import { CapabilityError, UsageError } from '../base/errors.ts';
import { type Lack, missingFor } from '../faults/capabilities.ts';
import {
  needsByKind,
  type PointEffect,
  pointKinds,
  type StepKind,
} from '../faults/vocabulary/point.ts';
import { hasServers, isStockServer, lacksVolumes } from '../registry/node-kind.ts';
import { keyOf } from '../run/points/selection.ts';
import type { PointSelection, SweepLevel } from '../run/points/types.ts';
import type { RunSpec } from '../run/types.ts';
import type { Capabilities } from '../runtime/types.ts';
import type { Chosen } from '../spec/choose-parts.ts';
import { flagOf } from '../spec/settings.ts';
import { nodeNames } from '../system/node-names.ts';
import { isReplicated, servesFromReplicas } from '../system/replication.ts';
import type { SweepWarning } from '../verdict/limits.ts';
import { commitsWithoutPowerLoss } from '../verdict/untested/nemeses.ts';
import { unsweptKinds, withoutFuse } from '../verdict/untested/points.ts';
import { groupsWithoutScenarios } from '../verdict/untested/scenarios.ts';
import { hasActions, type PlannedEvents, planEvents } from './events/plan-events.ts';
import { namesOnlyScenarios } from './events/scenario-points.ts';
import { includesCore, requiredLevels } from './required-levels.ts';
import type { SweepResults, SweptPoint } from './types.ts';

const STEP_KINDS: readonly StepKind[] = ['calls', 'files'];
/** Together, these mean all levels that apply. */
const STEP_LEVELS: readonly SweepLevel[] = ['equivalent', 'second-faults', 'startup', 'files'];
const EVENT_SETTINGS = ['nemesis', 'rate', 'concurrency', 'writeOnce'] as const;
const NO_EVENTS =
  'events were not swept, because this system is not known to be replicated, or no scenario applies to it; --points events requests them';
const NO_FILES =
  'files were not swept, because no service but a stock database has a volume; add --points calls,files to sweep them';
const ONLY_REQUESTS =
  'footprints cover the last step of each action; background work, files, starts and faults that outlast a request need checks';

export interface KindRequest {
  readonly chosen: Chosen;
  readonly spec: RunSpec;
  readonly capabilities: Capabilities;
  /** Set if the host lacks FUSE. It is the same object as each of the storage capabilities. */
  readonly noFuse: Lack | null;
  readonly stored: SweepResults | null;
  readonly selection: PointSelection;
  /** Without those that a resumed sweep already had. */
  readonly namedLevels: readonly SweepLevel[] | undefined;
}

export interface SweptKinds {
  readonly kinds: readonly StepKind[];
  /** Set if the sweep covers events too. */
  readonly events?: PlannedEvents | undefined;
  /** The default faults that the runtime lacks, with the reasons. */
  readonly unavailable?: readonly SweepWarning[] | undefined;
  /** Set if an action has `allOrNothing`, and the runtime can cut the power of its stores. */
  readonly cutsPower?: boolean | undefined;
  /** The kinds that the host cannot inject. A resumed sweep may have stored such points. */
  readonly impossibleKinds?: readonly StepKind[] | undefined;
  /** Why the stored sweep cannot continue here. It does not apply if that sweep starts again. */
  readonly resumeRefusal?: CapabilityError | undefined;
  readonly notes: readonly string[];
}

export function chooseKinds(request: KindRequest): SweptKinds {
  const { chosen, spec, capabilities, noFuse, selection, namedLevels = [] } = request;
  const { system } = chosen;
  if (usesFootprints(system, chosen.workload)) {
    requireScenarios(request, undefined);
    return footprintKinds(request);
  }
  const wantedEvents = eventsOf(request);
  const hasAlternative = areAllKinds(selection.points) && hasServers(system);
  const events = wantedEvents?.scenarios.length === 0 && hasAlternative ? undefined : wantedEvents;
  requireScenarios(request, events);
  const skipsSteps = events !== undefined && namesOnlyScenarios(selection.only);
  const isAll = selection.points?.length === pointKinds.length;
  const points = isAll && !hasServers(system) ? undefined : selection.points;
  // The file system for storage faults would only slow such a stack down.
  const skipsFiles =
    points === undefined &&
    system.recovery?.isApplication === true &&
    nodeNames(spec).every((id) => isStockServer(system, id) || lacksVolumes(system, id));
  const usual = skipsSteps || !hasServers(system) ? [] : skipsFiles ? ['calls'] : STEP_KINDS;
  const wanted = STEP_KINDS.filter((kind) => (points ?? usual).includes(kind));
  const lacks = wanted.flatMap((kind) => {
    const [lack] = needsByKind[kind].flatMap((need) => missingFor(need, capabilities) ?? []);
    const hint = hasServers(system) ? lack?.remedy : undefined;
    return lack
      ? {
          kind,
          lacksFuse: lack === noFuse,
          message: `${kind} cannot be swept: ${lack.reason}`,
          hint: hint ?? 'use --points events',
        }
      : [];
  });
  const kinds = wanted.filter((kind) => lacks.every((lack) => lack.kind !== kind));
  const isRequested =
    points !== undefined ||
    (kinds.includes('files') ? namedLevels : selection.levels)?.includes('files');
  if (lacks[0] && (isRequested || (kinds.length === 0 && !events)))
    throw new CapabilityError(lacks[0]);
  const blocked = lacks.find(({ kind }) => hasOpenFaults(request, kind));
  const resumeRefusal =
    blocked &&
    new CapabilityError({
      message: `--resume: the sweep has faults left, but ${blocked.message}`,
      hint: `${blocked.hint}; or start a new sweep, which leaves them out`,
    });
  if (!includesCore(selection) && points !== undefined && kinds.length > 0) {
    throw new UsageError({
      message: `--level ${selection.levels} does not sweep ${kinds.join(' or ')}`,
      hint: 'use --points events, or --level core',
    });
  }
  refuseEmptyLevels(namedLevels, [...kinds, ...(events ? ['events'] : [])]);
  if (events === undefined) refuseEventSettings(chosen);
  // A gate has no faults at calls or files in any case.
  const unswept = events && !includesCore(selection) ? [] : unsweptKinds(lacks);
  const notes = unswept.map(({ text }) => text);
  if (
    events === undefined &&
    request.stored === null &&
    system.groups === undefined &&
    (isAll || wantsEvents(chosen, spec, selection))
  )
    notes.push(NO_EVENTS);
  const wantsPower = kinds.includes('calls') && hasAtomicAction(chosen.workload);
  const noPower = wantsPower ? missingFor('power-loss', capabilities) : null;
  const needsFiles =
    lacks.some(({ lacksFuse }) => lacksFuse) || (events !== undefined && includesCore(selection));
  const fileWork = includesCore(selection) ? 'faults' : 'observation';
  const fuseLimits = withoutFuse(noFuse, {
    nemeses: events?.withoutFuse ?? [],
    cutsPower: wantsPower,
    files: needsFiles ? fileWork : null,
  });
  return {
    kinds,
    events,
    cutsPower: wantsPower && !noPower,
    impossibleKinds: lacks.map(({ kind }) => kind),
    resumeRefusal,
    unavailable: [
      ...fuseLimits,
      ...(noPower && noPower !== noFuse ? [commitsWithoutPowerLoss(noPower.reason)] : []),
      ...(wantedEvents?.warnings ?? []),
      ...(events?.races?.warnings ?? []),
      ...unswept,
      ...groupsWithoutScenarios({
        hasGroups: Boolean(system.groups),
        hasScenarios: Boolean(events),
      }),
    ],
    notes: [...notes, ...(skipsFiles ? [NO_FILES] : []), ...(events?.notes ?? [])],
  };
}

/** Whether a resumed sweep has to try further faults of this kind. */
function hasOpenFaults({ stored, selection }: KindRequest, kind: StepKind): boolean {
  const required = requiredLevels(selection);
  const isOpen = ({ point, trials, levels }: SweptPoint, effect: PointEffect): boolean => {
    const status = trials[effect];
    if (status !== 'pending' && status !== 'not-reached') return status === 'inconclusive';
    const isSuspect = stored?.resume?.suspects?.includes(keyOf({ point, effect })) === true;
    return isSuspect || required.includes(levels?.[effect] ?? 'core');
  };
  return (stored?.points ?? []).some(
    (swept) =>
      swept.point.kind === kind &&
      (Object.keys(swept.trials) as PointEffect[]).some((effect) => isOpen(swept, effect)),
  );
}

export function hasAtomicAction({ operations }: Chosen['workload']): boolean {
  return Object.values(operations).some(({ isAtomic }) => isAtomic);
}

/** Whether some clusters of the sweep may mount the file system for storage faults. */
export function mayMount({ kinds, events, cutsPower }: SweptKinds): boolean {
  return kinds.includes('files') || cutsPower === true || events?.watchesFiles === true;
}

function footprintKinds({
  chosen,
  capabilities,
  selection: { points },
  namedLevels = [],
}: KindRequest): SweptKinds {
  const named = [
    ...(areAllKinds(points) ? [] : (points ?? [])),
    ...(areAllLevels(namedLevels) ? [] : namedLevels),
  ];
  const other = named.find((name) => !['calls', 'core', 'equivalent'].includes(name));
  if (other !== undefined) {
    throw new UsageError({
      message: `${other} cannot be swept without checks`,
      hint: 'footprints have the levels core and equivalent; add checks for the others',
    });
  }
  const [lack] = needsByKind.calls.flatMap((need) => missingFor(need, capabilities) ?? []);
  if (lack)
    throw new CapabilityError({
      message: `calls cannot be swept: ${lack.reason}`,
      hint: lack.remedy,
    });
  refuseEventSettings(chosen);
  return { kinds: ['calls'], notes: [ONLY_REQUESTS] };
}

/** The levels `equivalent` and `second-faults` extend the faults at steps, which a cluster's `core` lacks. */
export function withStepLevels(
  levels: PointSelection['levels'],
  { kinds, events }: Omit<SweptKinds, 'notes'>,
): PointSelection['levels'] {
  if (!events || !levels?.some((level) => level === 'equivalent' || level === 'second-faults'))
    return levels;
  return [...new Set([...levels, ...kinds])];
}

export function wantsEvents(
  chosen: Chosen,
  spec: RunSpec,
  { points, levels }: Pick<PointSelection, 'points' | 'levels'>,
): boolean {
  if (!areAllKinds(points)) return points?.includes('events') === true;
  // Hosted nodes and Maelstrom programs have no other points.
  if (!hasServers(chosen.system)) return true;
  if (!isReplicated(chosen.system, nodeNames(spec), spec.options)) return false;
  return !includesCore({ levels }) || !hasCallsAsCore(chosen, spec);
}

/** An application keeps its sweep of calls, whatever its config says about its database. */
function hasCallsAsCore(chosen: Chosen, spec: RunSpec): boolean {
  const { system } = chosen;
  if (system.groups !== undefined) return hasActions(chosen);
  if (!system.recovery || !(system.recovery.isApplication || hasActions(chosen))) return false;
  return !servesFromReplicas(system, nodeNames(spec), spec.options);
}

/** This means those that apply. */
function areAllKinds(points: PointSelection['points']): boolean {
  return points === undefined || points.length === pointKinds.length;
}

function eventsOf({
  chosen,
  spec,
  capabilities,
  noFuse,
  stored,
  selection: { points, levels },
}: KindRequest): PlannedEvents | undefined {
  const isWanted = wantsEvents(chosen, spec, { points, levels });
  if (!(stored === null ? isWanted : stored.resume?.hasEvents)) return undefined;
  return planEvents(chosen, spec, capabilities, levels, noFuse);
}

function requireScenarios(
  { chosen, spec, stored, selection, namedLevels = [] }: KindRequest,
  events: PlannedEvents | undefined,
): void {
  const level = namedLevels.find(
    (each) => each === 'races' || (each === 'scenarios' && !areAllLevels(namedLevels)),
  );
  if (level === undefined) return;
  if (events !== undefined && events.scenarios.length > 0) return;
  const { system, workload } = chosen;
  const refusal = (why: string, hint: string): UsageError =>
    new UsageError({ message: `--level ${level}: ${why}`, hint });
  if (usesFootprints(system, workload))
    throw refusal('a sweep without checks has no scenarios', 'use --level core');
  if (stored !== null) throw refusal('the resumed sweep has no scenarios', 'start a new sweep');
  if (wantsEvents(chosen, spec, selection))
    throw refusal(
      `no scenario applies to ${system.name} and its nemeses`,
      'scenarios need one of the nemeses partition, kill and pause',
    );
  if (!areAllKinds(selection.points))
    throw refusal('--points excludes the scenarios', 'use --points events');
  if (wantsEvents(chosen, spec, { levels: [level] }))
    throw refusal(
      "it cannot be combined with an application's other levels",
      `run one sweep with only --level ${level}, and another one for the calls`,
    );
  throw refusal(
    `${system.name} has no scenarios, because it is not known to be replicated`,
    'use --level core; if some nodes replicate data, list them under `groups` in the config',
  );
}

function areAllLevels(levels: readonly SweepLevel[]): boolean {
  return STEP_LEVELS.every((level) => levels.includes(level));
}

/** Such a level would pass without any fault. */
function refuseEmptyLevels(levels: readonly SweepLevel[], kinds: readonly string[]): void {
  if (areAllLevels(levels)) return;
  for (const level of levels) {
    const own = level === 'more-events' ? 'events' : STEP_KINDS.find((kind) => kind === level);
    const needed = own === undefined ? STEP_KINDS : [own];
    if (
      ['core', 'scenarios', 'races'].includes(level) ||
      needed.some((kind) => kinds.includes(kind))
    )
      continue;
    throw new UsageError({
      message: `--level ${level}: this sweep covers only ${kinds.join(' and ')}`,
      hint: `start a sweep with --points ${own === 'events' ? own : [...kinds, ...needed]}${own === 'files' ? '; only files in volumes are swept' : ''}`,
    });
  }
}

function refuseEventSettings({ request }: Chosen): void {
  const name = EVENT_SETTINGS.find((each) => request[each] !== undefined);
  if (name === undefined) return;
  throw new UsageError({
    message: `${flagOf(name)} applies only to a sweep of events`,
    hint: 'remove it, or add --points events',
  });
}
