// Adds faults at a system's declared moments to a generated plan. Each gets a turn between the timed
// faults, because another fault could keep the node from reaching the moment. The turns begin after
// every nemesis has had a timed fault, so a moment that never occurs removes no nemesis from the run.

import type { Random } from '../../base/random.ts';
import type { NodeId } from '../../node/types.ts';
import type { FaultPlan, PlannedFault } from '../../runtime/faults.ts';
import type { System } from '../../system/system.ts';
import { type FaultWindow, type Nemesis, NO_TOLERANCE } from '../vocabulary/nemesis.ts';
import { endOf } from './closing.ts';
import { markMayMiss } from './may-miss.ts';
import { CALM_MS, firstRoundMs, fitAfter } from './opening.ts';

/**
 * How long a fault waits for its moment: longer than a failover, but short, because the timed faults
 * wait meanwhile. The end of the run may shorten this to the minimum.
 */
const ARMED_MS = { minimum: 1_000, maximum: 4_000 };
/** The timed faults between two turns span about this long. */
const BETWEEN_MS = 6_000;
/** A rehearsal scales the plan so that this outlasts a failover. */
const FAILOVER_MS = 3_000;
const RESTART_MS = 1_000;

export interface MomentOptions {
  readonly random: Random;
  readonly system: System;
  readonly nodes: readonly NodeId[];
  readonly nemeses: readonly Nemesis[];
  /** The names of the moments that the runtime can observe. */
  readonly moments: readonly string[];
  /** No fault ends later. Infinite if the run lasts as long as its plan. */
  readonly lastMs: number;
}

interface Turn {
  readonly moments: readonly string[];
  readonly nemesis: Nemesis;
  /** Elections and recoveries occur only after a fault, so some turns open with a timed one. */
  readonly provokes: boolean;
}

type NewFault = Omit<PlannedFault, 'id'>;

/** The timed faults keep their ids. They are delayed, and dropped if they no longer fit. */
export function addMomentTurns(timed: FaultPlan, options: MomentOptions): FaultPlan {
  const { random, moments, lastMs } = options;
  if (moments.length === 0 || timed.length === 0) return timed;
  const plan: PlannedFault[] = [];
  let rest = timed;
  let cutMs = firstRoundMs(timed);
  let added = 0;
  for (const turns of batchesOf(options)) {
    plan.push(...rest.filter(({ at }) => at < cutMs));
    rest = rest.filter(({ at }) => at >= cutMs);
    const before = added;
    for (const turn of turns) {
      const faults = faultsOf(turn, endOf(plan) + CALM_MS, random.fork(`turn ${added}`), options);
      for (const fault of faults) plan.push({ id: `m${++added}`, ...fault });
    }
    const [next] = rest;
    if (next === undefined || added === before) break;
    const resumeMs = Math.max(next.at, endOf(plan) + CALM_MS);
    rest = fitAfter(rest, resumeMs - next.at, lastMs);
    cutMs = resumeMs + BETWEEN_MS;
  }
  return [...plan, ...rest];
}

/** The turns of a batch follow each other directly. The first batch covers every moment. */
function* batchesOf(options: MomentOptions): Generator<readonly Turn[]> {
  const moments = options.random.fork('order').shuffle(options.moments);
  const nemeses = aimable(options.nemeses);
  while (nemeses.length > 0) {
    for (const nemesis of nemeses) {
      const sharesTurn = mayOverlap(options) && stopsNodes(nemesis);
      const groups = sharesTurn ? [moments] : moments.map((moment) => [moment]);
      yield groups.map((group) => ({ moments: group, nemesis, provokes: true }));
      for (const moment of moments) yield [{ moments: [moment], nemesis, provokes: false }];
    }
  }
}

/** Prefers the nemeses that interrupt a node's work, and among them a crash. */
function aimable(nemeses: readonly Nemesis[]): readonly Nemesis[] {
  const stopping = nemeses.filter(stopsNodes);
  if (stopping.length === 0)
    return nemeses.filter(({ procedure, script }) => !procedure && !script);
  return stopping.toSorted((a, b) => Number(!a.restartsAll) - Number(!b.restartsAll));
}

function stopsNodes({ stopsLeader, restartsAnyNode }: Nemesis): boolean {
  return stopsLeader !== undefined || restartsAnyNode === true;
}

function mayOverlap({ system, nodes }: MomentOptions): boolean {
  return nodes.length > 1 && system.faultSchedule !== 'sequential';
}

/** Empty if the run has no time left for the turn. */
function faultsOf(
  turn: Turn,
  at: number,
  random: Random,
  options: MomentOptions,
): readonly NewFault[] {
  const { nemesis, moments, provokes } = turn;
  const cause = provokes ? provocation(nemesis, at, options) : null;
  const calmAt = cause?.until ?? at;
  const until = Math.min(calmAt + ARMED_MS.maximum, options.lastMs);
  if (until - calmAt < ARMED_MS.minimum) {
    return cause === null ? [] : faultsOf({ ...turn, provokes: false }, at, random, options);
  }
  // Without any overlap, the run would wait for recovery, and miss the moments of a restart.
  const window = { at: cause === null || mayOverlap(options) ? at : calmAt - 1, until };
  const armed = moments.map((moment) => ({
    ...aimedThere(nemesis, window, random.fork(moment), options),
    moment,
  }));
  return cause === null ? armed : [cause, ...armed];
}

function provocation(
  nemesis: Nemesis,
  at: number,
  { system, nodes }: MomentOptions,
): NewFault | null {
  const { name, kind = name, failover } = nemesis;
  const hasLeader = nodes.length > 1 && system.roles.length > 0;
  const fault = { at, until: at + (hasLeader ? FAILOVER_MS : RESTART_MS), kind };
  if (stopsNodes(nemesis)) return { ...fault, targets: { select: hasLeader ? 'leader' : 'one' } };
  return hasLeader && failover !== undefined ? { ...fault, ...failover } : null;
}

/** Other nemeses keep special targets, such as the disks that may be damaged. */
function aimedThere(
  nemesis: Nemesis,
  window: FaultWindow,
  random: Random,
  { system, nodes }: MomentOptions,
): NewFault {
  const { disks = NO_TOLERANCE, stubs } = system;
  const fields = nemesis.draw(random, nodes, disks, stubs);
  const hitsAnyNode = stopsNodes(nemesis) || fields.targets?.select === 'one';
  return {
    ...window,
    kind: nemesis.kind ?? nemesis.name,
    ...fields,
    ...(hitsAnyNode && { targets: { select: 'there' } }),
    ...markMayMiss(nemesis, disks),
  };
}
