// How a guided search goes on from a run that was like no other: it changes one thing, mostly about
// the moment at which the run became new.

import { drawMagnitude } from '../../../nemeses/parts/weights.ts';
import type { Random } from '../../base/random.ts';
import { fitsCluster } from '../../faults/plan/changes.ts';
import { inWaitFor } from '../../faults/plan/draw-plan.ts';
import { makePlan } from '../../faults/plan/make-plan.ts';
import type { Registry } from '../../registry/registry.ts';
import { partsOf } from '../../run/parts.ts';
import type { RunSpec } from '../../run/types.ts';
import type { FaultPlan, PlannedFault } from '../../runtime/faults.ts';
import { nodeNames } from '../../system/node-names.ts';
import { type DrawnSetting, drawLoad } from '../load.ts';
import { branchedAt } from '../simulate.ts';
import { intensityOf } from '../swarm.ts';
import type { KeptRun } from './corpus-folder.ts';

/** A future branches off at most so long before what was new, and so long after it. */
const BEFORE_NS = 1_500e6;
const AFTER_NS = 200e6;
/** A message that is held up is one of so many before what was new. */
const MESSAGES_BEFORE = 20;
const LATE_MS = { minimum: 10, maximum: 5_000 };

export interface SuccessorParts {
  readonly registry: Registry;
  readonly random: Random;
  /** The settings that nobody gave. */
  readonly open: readonly DrawnSetting[];
  /** Any run of the corpus. */
  readonly other: RunSpec;
}

type Change = (run: KeptRun, parts: SuccessorParts) => RunSpec;

const CHANGES: readonly Change[] = [
  anotherFuture,
  anotherFuture,
  otherFaults,
  otherFaults,
  anotherLoad,
  anotherWorld,
  aLateMessage,
];

export function successorOf(run: KeptRun, parts: SuccessorParts): RunSpec {
  return parts.random.pick(CHANGES)(run, parts);
}

/** The faults of a run, given or drawn. */
export function planOf(spec: RunSpec, registry: Registry): FaultPlan {
  const nodes = nodeNames(spec);
  return makePlan(spec, { ...partsOf(spec, registry), nodes, intensity: intensityOf(spec) });
}

function anotherFuture(run: KeptRun, { random }: SuccessorParts): RunSpec {
  const earliest = newestAt(run) - BEFORE_NS;
  const at = Math.max(0, Math.round(earliest + random.float() * (BEFORE_NS + AFTER_NS)));
  return branchedAt(run.spec, { at, salt: random.int(2 ** 31) });
}

function anotherLoad({ spec }: KeptRun, { registry, random, open }: SuccessorParts): RunSpec {
  const { system } = partsOf(spec, registry);
  // The plan names nodes. The workload of a variant belongs with its options and settings.
  const isVariant = system.hunts?.variants?.some(
    ({ options }) =>
      options !== undefined &&
      Object.entries(options).every(([name, value]) => spec.options[name] === value),
  );
  const kept = isVariant || spec.settings !== undefined ? ['nodes', 'workload'] : ['nodes'];
  const drawn = open.filter((setting) => !kept.includes(setting));
  const loaded = drawLoad(reseeded(spec, random, registry), drawn, system);
  return { ...loaded, seed: spec.seed };
}

/** The world follows from the seed; load and faults are written out by then. */
function anotherWorld({ spec }: KeptRun, { registry, random }: SuccessorParts): RunSpec {
  return reseeded(spec, random, registry);
}

/** Numbers of messages mean nothing in another run. */
function reseeded(spec: RunSpec, random: Random, registry: Registry): RunSpec {
  const { fates: _, ...rest } = spec;
  return { ...rest, seed: random.int(2 ** 31), plan: planOf(spec, registry) };
}

/** Unless the system takes for granted that none is. */
function aLateMessage(run: KeptRun, parts: SuccessorParts): RunSpec {
  const { spec, facts } = run;
  const { random } = parts;
  const sent = facts.findLast(([, , messages]) => messages !== undefined)?.[2] ?? 0;
  if (sent === 0 || spec.promptNetwork === true) return anotherFuture(run, parts);
  const id = sent - 1 - random.int(Math.min(sent, MESSAGES_BEFORE));
  const delayMs = Math.round(drawMagnitude(random, LATE_MS.minimum, LATE_MS.maximum));
  return { ...spec, fates: [...(spec.fates ?? []), { id, fate: 'late', delayMs }] };
}

function otherFaults(run: KeptRun, parts: SuccessorParts): RunSpec {
  const plan = planOf(run.spec, parts.registry);
  const changed = plan.length === 0 ? plan : changedPlan(plan, run, parts);
  // One at least strikes in any case: a run in which no moment comes would show nothing.
  const isSure = changed.some(({ moment }) => moment === undefined);
  const { system } = partsOf(run.spec, parts.registry);
  const fits = fitsCluster(numbered(changed), { system, nodes: nodeNames(run.spec) });
  return { ...run.spec, plan: isSure && fits ? numbered(changed) : plan };
}

/**
 * One fault less, or at the time that was new, or in wait for a moment, or one more out of another
 * run.
 */
function changedPlan(plan: FaultPlan, run: KeptRun, parts: SuccessorParts): FaultPlan {
  const { registry, random, other } = parts;
  const { spec } = run;
  const fault = random.pick(plan);
  const others = plan.filter((each) => each !== fault);
  switch (random.int(4)) {
    case 0:
      return others;
    case 1:
      return [...others, movedTo(fault, newestAt(run) / 1e6, spec.timeLimitMs)];
    case 2: {
      const moments = (partsOf(spec, registry).system.moments ?? []).map(({ name }) => name);
      return moments.length === 0 ? others : [...others, inWaitFor(moments, fault, random)];
    }
    default: {
      const more = other.nodes === spec.nodes ? planOf(other, registry) : [];
      return [...plan, random.pick([fault, ...more])];
    }
  }
}

/** When the last of its new facts came to hold; nanoseconds. */
function newestAt({ facts }: KeptRun): number {
  return facts.at(-1)?.[1] ?? 0;
}

function movedTo(fault: PlannedFault, ms: number, timeLimitMs: number): PlannedFault {
  const length = fault.until - fault.at;
  const at = Math.max(0, Math.min(Math.round(ms), timeLimitMs - length));
  return { ...fault, at, until: at + length };
}

/** In order, with ids of their own. */
function numbered(plan: FaultPlan): FaultPlan {
  return [...plan]
    .sort((a, b) => a.at - b.at)
    .map((fault, place) => ({ ...fault, id: `f${place + 1}` }));
}
