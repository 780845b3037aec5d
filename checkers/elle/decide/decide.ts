// Decides whether the transactions of a problem can have been isolated as a model says: guesses an
// order, looks for what contradicts the model in it, and forbids what that rests on, until an order
// is found that has no contradiction or none is left. Complete; like every way to decide this, it
// takes exponential time at worst (Papadimitriou 1979). Counterparts: Cobra (OSDI 2020), PolySI
// (VLDB 2023).

import { OverAllowance, type Pulse, Stopped } from '../limit.ts';
import {
  type Cycles,
  monotonicSnapshotRead,
  prefix,
  serializable,
  snapshotIsolation,
  updateSerializable,
} from './acyclic.ts';
import { Arrangement } from './arrangement.ts';
import { Choices, type Violation } from './choices.ts';
import { cyclicParts, type Graph, shortCycles } from './graph.ts';
import type { Problem } from './problem.ts';
import { Reasons } from './reasons.ts';
import {
  causal,
  missedUpdates,
  missedVisible,
  monotonicAtomicView,
  monotonicView,
  parallelSnapshotIsolation,
  readAtomic,
  updateAtomic,
  type Visibility,
} from './visibility.ts';

const ACYCLIC = {
  serializable,
  'snapshot-isolation': snapshotIsolation,
  prefix,
  'monotonic-snapshot-read': monotonicSnapshotRead,
  'update-serializable': updateSerializable,
} as const satisfies Record<string, Cycles>;

const VISIBLE = {
  'read-atomic': readAtomic,
  'update-atomic': updateAtomic,
  causal,
  'parallel-snapshot-isolation': parallelSnapshotIsolation,
  'consistent-view': parallelSnapshotIsolation,
  'monotonic-atomic-view': monotonicAtomicView,
  'monotonic-view': monotonicView,
} as const satisfies Record<string, Visibility>;

export type DecidedCondition =
  | keyof typeof ACYCLIC
  | keyof typeof VISIBLE
  | 'cursor-stability'
  | 'read-committed'
  | 'read-uncommitted';

export type Outcome =
  /** `isSerializable`: the order that was found is one for serializability, too. */
  | { readonly verdict: 'valid'; readonly isSerializable: boolean }
  | { readonly verdict: 'invalid'; readonly txns: readonly number[] }
  /** How many choices were open when the budget ended. */
  | { readonly verdict: 'unknown'; readonly openCount: number };

/** The outcome is `unknown` if the budget runs out. The end of an allowance is thrown. */
export function decide(problem: Problem, condition: DecidedCondition, pulse: Pulse): Outcome {
  const choices = new Choices(problem);
  const arrangement = new Arrangement(problem, choices);
  try {
    for (;;) {
      const found = violationsOf(arrangement, condition, pulse);
      if (found === 'serializable') return { verdict: 'valid', isSerializable: true };
      if (found.length === 0) return { verdict: 'valid', isSerializable: false };
      for (const violation of found) choices.forbid(violation);
      if (!choices.choose(pulse)) return { verdict: 'invalid', txns: choices.contradicting() };
      pulse();
      pulse(problem.nodeCount + problem.readTxn.length + problem.writeTxn.length);
    }
  } catch (error) {
    if (!(error instanceof Stopped) || error instanceof OverAllowance) throw error;
    return { verdict: 'unknown', openCount: choices.openCount };
  }
}

function violationsOf(
  arrangement: Arrangement,
  condition: DecidedCondition,
  pulse: Pulse,
): readonly Violation[] | 'serializable' {
  const impossible = arrangement.arrange();
  if (impossible !== undefined)
    return violationsBy(arrangement, impossible, shortCycles(impossible, pulse));
  if (condition === 'read-committed' || condition === 'read-uncommitted') return [];
  pulse(arrangement.problem.readTxn.length);
  const graph = arrangement.dependencies();
  const parts = cyclicParts(graph);
  if (parts.length === 0) return 'serializable';
  if (condition === 'cursor-stability') return missedUpdates(arrangement);
  return parts.flatMap((members) => {
    pulse(members.length);
    if (condition in VISIBLE) {
      const rule = VISIBLE[condition as keyof typeof VISIBLE];
      return missedVisible(arrangement, graph, members, rule, pulse);
    }
    const cycles = ACYCLIC[condition as keyof typeof ACYCLIC];
    return violationsBy(arrangement, graph, cycles(graph, members, arrangement.problem, pulse));
  });
}

function violationsBy(
  arrangement: Arrangement,
  graph: Graph,
  cycles: readonly (readonly number[])[],
): readonly Violation[] {
  return cycles.map((cycle) => {
    const reasons = new Reasons(arrangement);
    reasons.edges(graph, cycle);
    return reasons.violation();
  });
}
