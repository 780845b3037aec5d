// Passes over a run's faults: fewer, on fewer nodes, shorter, at rounder moments; and fewer nodes
// altogether.

import { nemesisOf, scenarioOf } from '../../../nemeses/index.ts';
import { hasRounds } from '../../faults/vocabulary/scenario.ts';
import type { NodeId } from '../../node/types.ts';
import type { RunSpec } from '../../run/types.ts';
import type { PlannedFault } from '../../runtime/faults.ts';
import { nodeNames } from '../../system/node-names.ts';
import type { Attempts } from './attempts.ts';
import { leaveOut, type Trials } from './leave-out.ts';
import { changed } from './operation-passes.ts';

const ROUNDED_MS = [1000, 100, 10];

export function cutFaults(attempts: Trials): Promise<void> {
  return leaveOut(attempts, {
    items: (spec) => spec.plan ?? [],
    apply: (spec, plan) => ({ ...spec, plan: [...plan] }),
  });
}

/** Removes rounds of churn. They make each run long, so this precedes the passes over operations. */
export function cutRounds(attempts: Attempts): Promise<void> {
  const fewerRounds = (fault: PlannedFault): readonly PlannedFault[] =>
    hasRounds(scenarioOf(fault) ?? { steps: [] }) ? narrower(fault) : [];
  return simplifyFaults(attempts, [fewerRounds]);
}

/** Gives each fault fewer targets, a shorter duration and rounder times. */
export async function simplifyFaults(
  attempts: Attempts,
  ways: readonly (typeof narrower)[] = [narrower, briefer, rounder],
): Promise<void> {
  for (const simpler of ways) {
    for (let place = 0; place < (attempts.best.plan?.length ?? 0); place++) {
      for (let taken: number | null = 0; taken !== null && !attempts.ended;) {
        const { best } = attempts;
        const plan = best.plan ?? [];
        const candidates = simpler(plan[place] as PlannedFault).map((fault) => ({
          ...best,
          plan: plan.toSpliced(place, 1, fault),
        }));
        taken = await attempts.take(changed(candidates, best).filter(isPlan), 3);
        // The roundest that will do, once.
        if (simpler === rounder) break;
      }
    }
  }
}

/** Faults in order that end after they start, within the run. */
function isPlan({ plan, timeLimitMs }: RunSpec): boolean {
  return (plan ?? []).every((fault, place) => {
    const before = plan?.[place - 1]?.at ?? 0;
    return fault.at >= before && fault.at < fault.until && fault.until <= timeLimitMs;
  });
}

/** With one node less among its targets, or on less in a way that its kind knows. */
function narrower(fault: PlannedFault): readonly PlannedFault[] {
  const nemesis = nemesisOf(fault.kind);
  if (nemesis.narrower !== undefined) {
    return nemesis.narrower(fault).map((less) => ({ ...fault, ...less }));
  }
  const { targets } = fault;
  if (targets?.select !== 'nodes' || targets.nodes.length === 1) return [];
  return targets.nodes.map((_, place) => ({
    ...fault,
    targets: { select: 'nodes', nodes: targets.nodes.toSpliced(place, 1) },
  }));
}

function briefer(fault: PlannedFault): readonly PlannedFault[] {
  const length = fault.until - fault.at;
  if (length < 20) return [];
  return [4, 2].map((part) => ({ ...fault, until: fault.at + Math.ceil(length / part) }));
}

function rounder(fault: PlannedFault): readonly PlannedFault[] {
  const to = (ms: number, unit: number): number => Math.round(ms / unit) * unit;
  const whole = ROUNDED_MS.map((unit) => ({
    ...fault,
    at: to(fault.at, unit),
    until: Math.max(to(fault.at, unit) + unit, to(fault.until, unit)),
  }));
  const end = ROUNDED_MS.map((unit) => ({ ...fault, until: to(fault.until, unit) }));
  return [...whole, ...end];
}

/** The smallest part of the cluster that still fails, with the names of a small cluster. */
export async function cutNodes(attempts: Attempts, nodesMin: number): Promise<void> {
  const { best } = attempts;
  for (let count = nodesMin; count < best.nodes; count++) {
    const candidates = subsets(best.nodes, count).map((kept) => onNodes(best, kept));
    if ((await attempts.take(candidates)) !== null) return;
  }
}

/** Ways to pick `count` of the numbers 1 … `total`; the first few where there are many. */
function subsets(total: number, count: number): readonly (readonly number[])[] {
  const found: number[][] = [];
  const extend = (picked: readonly number[], from: number): void => {
    if (picked.length === count) found.push([...picked]);
    for (let next = from; next <= total && found.length < 20; next++) {
      if (picked.length < count) extend([...picked, next], next + 1);
    }
  };
  extend([], 1);
  return found;
}

function onNodes(spec: RunSpec, kept: readonly number[]): RunSpec {
  const before = nodeNames(spec);
  const names = new Map(
    kept.map((from, place) => [before[from - 1], before[place]] as [NodeId, NodeId]),
  );
  // Numbered spares follow the initial nodes, so they move down with them.
  const numbered = nodeNames({ nodes: spec.nodes + (spec.plan?.length ?? 0) });
  for (const [place, spare] of numbered.slice(spec.nodes).entries()) {
    if (!before.includes(spare)) names.set(spare, numbered[kept.length + place] as NodeId);
  }
  const plan = (spec.plan ?? []).flatMap((fault) => faultOn(fault, names) ?? []);
  const left = spec.names === undefined ? {} : { names: spec.names.slice(0, kept.length) };
  return { ...spec, nodes: kept.length, ...left, plan };
}

/** The fault among the nodes that stay, by their new names; null where it hit none of them. */
function faultOn(fault: PlannedFault, names: ReadonlyMap<NodeId, NodeId>): PlannedFault | null {
  const nemesis = nemesisOf(fault.kind);
  if (nemesis.among !== undefined) {
    const left = nemesis.among(fault, names);
    return left === null ? null : { ...fault, ...left };
  }
  const { targets } = fault;
  if (targets?.select !== 'nodes') return fault;
  const nodes = targets.nodes.flatMap((node) => names.get(node) ?? []);
  return nodes.length === 0 ? null : { ...fault, targets: { select: 'nodes', nodes } };
}
