// The registry of fault kinds: `ordeal list`, `--nemesis`, the schemas of plans and faults, the
// evidence that is taken, reports and tables are made of these records.

import { assert } from '../src/base/errors.ts';
import type { FileEvidence } from '../src/faults/vocabulary/evidence.ts';
import type { Nemesis } from '../src/faults/vocabulary/nemesis.ts';
import type { PointParams } from '../src/faults/vocabulary/point.ts';
import type { ScenarioParams } from '../src/faults/vocabulary/scenario.ts';
import type { Evidence, FaultPlan, Link, PlannedFault } from '../src/runtime/faults.ts';
import type { System } from '../src/system/system.ts';
import { clock } from './clock/clock.ts';
import { connection } from './connection/connection.ts';
import { delayFunctions } from './delay-functions/delay-functions.ts';
import { disk } from './disk/disk.ts';
import { hold } from './hold/hold.ts';
import { http } from './http/http.ts';
import { kill } from './kill.ts';
import { killAtSync } from './kill-at-sync/kill-at-sync.ts';
import { loss } from './loss.ts';
import { membership } from './membership/membership.ts';
import { own, ownNemesis } from './own.ts';
import { packet } from './packet/packet.ts';
import { partition } from './partition/partition.ts';
import { pause } from './pause.ts';
import { pod } from './pod/pod.ts';
import { point } from './point.ts';
import { power } from './power/power.ts';
import { powerAfterSend } from './power-after-send/power-after-send.ts';
import { cpu } from './pressure/cpu.ts';
import { memory } from './pressure/memory.ts';
import { recreate } from './recreate.ts';
import { restart } from './restart.ts';
import { rounds } from './rounds/rounds.ts';
import { scenario } from './scenario/scenario.ts';
import { faultsIn, stepFaultRecords, unaimedFields } from './scenario/step-faults.ts';
import { swizzle } from './swizzle/swizzle.ts';
import { upgrade } from './upgrade/upgrade.ts';
import { zoneOutage, zonePartition, zoneSlow } from './zones.ts';

export const nemeses: readonly Nemesis[] = [
  partition,
  kill,
  pause,
  restart,
  clock,
  loss,
  packet,
  swizzle,
  killAtSync,
  disk,
  zoneOutage,
  zonePartition,
  zoneSlow,
  connection,
  power,
  cpu,
  memory,
  membership,
  upgrade,
  hold,
  powerAfterSend,
  rounds,
  recreate,
  http,
  pod,
];

/**
 * Names that a custom nemesis cannot have. Never add to this list: a released config may already
 * use the name of a newer built-in nemesis, and its custom nemesis then takes precedence.
 */
export const RESERVED_NAMES: readonly string[] = [
  ...[partition, kill, pause, restart, clock, loss, packet, swizzle, killAtSync, disk],
  ...[zoneOutage, zonePartition, zoneSlow, connection, own],
].map(({ name }) => name);

/** Every kind that a fault of a plan can be of: what systems do themselves is a kind, too. */
export const faultKinds: readonly Nemesis[] = [...nemeses, own, point, scenario, delayFunctions];

const kindByName = new Map(faultKinds.map((kind) => [kind.name, kind]));

/** The record of a kind; undefined where this version knows none of that name. */
export function kindNamed(kind: string): Nemesis | undefined {
  return kindByName.get(kind);
}

/** What a recorded fault found on the files of servers; empty for all other faults. */
export function filesOfFault(fault: {
  readonly kind: string;
  readonly evidence: Evidence;
}): readonly FileEvidence[] {
  return kindNamed(fault.kind)?.filesIn?.(fault.evidence) ?? [];
}

/** What systems do themselves. */
export const OWN = own.name;

/** The kind of a sweep's faults. */
export const POINT = point.name;

/** Undefined for a fault that is injected at a time. */
export function pointOf(fault: PlannedFault): PointParams | undefined {
  return kindNamed(fault.kind)?.atPoint?.(fault);
}

export const SCENARIO = scenario.name;

/** Undefined for a single fault. */
export function scenarioOf(fault: PlannedFault): ScenarioParams | undefined {
  return kindNamed(fault.kind)?.asScenario?.(fault);
}

/** Replaces each scenario by the faults that it may inject, which have no targets yet. */
export function expandScenarios(plan: FaultPlan): FaultPlan {
  return plan.flatMap((fault) => {
    const { id, at, until } = fault;
    const params = scenarioOf(fault);
    if (params === undefined) return fault;
    return faultsIn(params).map((name) => ({
      ...{ id, at, until, kind: stepFaultRecords[name].nemesis.name },
      ...unaimedFields(name),
    }));
  });
}

const byName = new Map(nemeses.map((nemesis) => [nemesis.name, nemesis]));

/** The nemesis of that name, perhaps one of this system's own; null where there is none. */
export function findNemesis(
  name: string,
  system?: Pick<System, 'faults' | 'lacksRelay'>,
): Nemesis | null {
  const fault = system?.faults?.find((one) => one.name === name);
  if (fault !== undefined && !RESERVED_NAMES.includes(name)) return ownNemesis(fault);
  const nemesis = byName.get(name) ?? null;
  return system?.lacksRelay && nemesis?.drawWithoutRelay
    ? { ...nemesis, draw: nemesis.drawWithoutRelay }
    : nemesis;
}

/**
 * The nemesis whose faults are of this kind. Plans that name another were refused before anything
 * started.
 */
export function nemesisOf(kind: string): Nemesis {
  const nemesis = kindNamed(kind);
  assert(nemesis !== undefined, `${kind} is a kind of fault`);
  return nemesis;
}

/** A plan's only fault: it resets every exchange on a link, after the request. */
export function resetOn(link: Link, at: number, until: number): PlannedFault {
  const params = { links: [link], effect: { type: 'reset' }, percent: 100 };
  return { id: 'f1', kind: connection.name, at, until, params };
}
