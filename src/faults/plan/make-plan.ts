// The faults of a run: those that were given, or those that its nemeses draw.

import { InputError } from '../../base/errors.ts';
import { createRandom } from '../../base/random.ts';
import type { NodeId } from '../../node/types.ts';
import type { FaultPlan } from '../../runtime/faults.ts';
import type { System } from '../../system/system.ts';
import { type Nemesis, NO_TOLERANCE } from '../vocabulary/nemesis.ts';
import { arrangeChanges, changeProblems, changesNodes } from './changes.ts';
import { CLOSED_RUN_MS_MIN, closingFaults, closingMs, endOf } from './closing.ts';
import { COVERING_MS_MAX, coverFaults } from './cover-faults.ts';
import { type MomentSpec, momentsToAimAt } from './declared-moments.ts';
import { planFaults } from './draw-plan.ts';
import { delayed } from './groups.ts';
import type { FaultIntensity } from './intensity.ts';
import { addMomentTurns } from './moment-turns.ts';
import { CALM_MS } from './opening.ts';
import { rotateTargets } from './rotate-targets.ts';
import { unbearableFaults } from './rules.ts';
import type { PlanSettings } from './settings.ts';

/** What a plan is made for. */
export interface PlanParts {
  readonly nodes: readonly NodeId[];
  readonly nemeses: readonly Nemesis[];
  readonly system: System;
  /** Null: as hard as usual. */
  readonly intensity: FaultIntensity | null;
}

type PlanSpec = Pick<PlanSettings, 'plan' | 'seed' | 'timeLimitMs' | 'coversFaults'> & MomentSpec;

/** Throws an `InputError` if the plan has a fault that the system need not tolerate. */
export function makePlan(spec: PlanSpec, parts: PlanParts): FaultPlan {
  const { nodes, system } = parts;
  const { disks: tolerance = NO_TOLERANCE } = system;
  const plan = spec.plan ?? generatePlan(spec, parts);
  const [change] = changeProblems(plan, { system, nodes });
  if (change !== undefined) {
    throw new InputError({
      message: `fault ${change.fault.id}: ${change.message}`,
      hint: change.remedy,
    });
  }
  const [problem] = unbearableFaults(plan, nodes, tolerance);
  if (problem === undefined) return plan;
  const id = plan[Number(problem.path.split('/')[1])]?.id;
  throw new InputError({ message: `fault ${id}: ${problem.message}`, hint: 'fix the fault plan' });
}

function generatePlan(spec: PlanSpec, parts: PlanParts): FaultPlan {
  const { nodes, nemeses, system, intensity } = parts;
  const closing = closingOf(spec, parts);
  const regularMs = spec.timeLimitMs - closingMs(closing);
  const drawn = planFaults({
    random: createRandom(spec.seed).fork('nemesis'),
    nodes,
    stubs: system.stubs ?? [],
    timeLimitMs: spec.coversFaults ? COVERING_MS_MAX : regularMs,
    nemeses,
    tolerance: system.disks ?? NO_TOLERANCE,
    isSequential: system.faultSchedule === 'sequential',
    moments: (system.moments ?? []).map(({ name }) => name),
    ...(intensity === null ? {} : { intensity }),
  });
  const rotates =
    system.recovery?.isApplication && system.roles.length === 0 && !changesNodes(drawn);
  const aimed = rotates
    ? rotateTargets(drawn, nodes, createRandom(spec.seed).fork('rotation'))
    : drawn;
  const kept = spec.coversFaults ? coverFaults(aimed, regularMs - CALM_MS, nemeses, nodes) : aimed;
  // If faults take turns, a stretched procedure would leave no time for the others.
  const mayStretch = system.faultSchedule !== 'sequential' || nemeses.length === 1;
  const random = createRandom(spec.seed).fork('changes');
  const timed = arrangeChanges(kept, { system, nodes, random, mayStretch });
  const regular = addMomentTurns(timed, {
    ...parts,
    random: createRandom(spec.seed).fork('moments'),
    // A simulation profile has its own share of faults at moments.
    moments: intensity === null ? momentsToAimAt(spec, system) : [],
    lastMs: spec.coversFaults ? Number.POSITIVE_INFINITY : regularMs - CALM_MS,
  });
  return [...regular, ...delayed(closing, endOf(regular), Number.POSITIVE_INFINITY)];
}

function closingOf(spec: PlanSpec, { nodes, nemeses, system, intensity }: PlanParts): FaultPlan {
  const hasTime = spec.coversFaults ?? spec.timeLimitMs >= CLOSED_RUN_MS_MIN;
  const hasLinks = nodes.length + (system.stubs?.length ?? 0) > 1;
  if (!system.recovery?.isApplication || !hasTime || !hasLinks) return [];
  return closingFaults(nemeses.filter(({ name }) => intensity?.nemeses.includes(name) ?? true));
}
