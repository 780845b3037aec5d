// The plan of an application's default run: each nemesis has a turn, and each service is both killed
// and restarted.

import type { NodeId } from '../../node/types.ts';
import type { FaultPlan, PlannedFault } from '../../runtime/faults.ts';
import type { Nemesis } from '../vocabulary/nemesis.ts';
import { changesNodes } from './changes.ts';
import { endOf } from './closing.ts';
import { CALM_MS, firstRoundMs } from './opening.ts';

/** The longest main phase of such a run. */
export const COVERING_MS_MAX = 600_000;
const DOWN_MS = 1_000;

/** Cuts a long plan after its first round or `minimumMs`, and adds the missing restarts. */
export function coverFaults(
  long: FaultPlan,
  minimumMs: number,
  nemeses: readonly Nemesis[],
  nodes: readonly NodeId[],
): FaultPlan {
  const lastMs = Math.max(minimumMs, firstRoundMs(long));
  // Overlapping faults do not end in the order of their ids, so the cut can leave gaps.
  const plan: PlannedFault[] = long
    .filter(({ until }) => until <= lastMs)
    .map((fault, index) => ({ ...fault, id: `f${index + 1}` }));
  // A named node may have left the cluster by then.
  if (changesNodes(plan)) return plan;
  for (const { name, kind = name } of nemeses.filter(({ restartsAnyNode }) => restartsAnyNode)) {
    for (const node of nodes) {
      const isHit = (fault: PlannedFault): boolean =>
        nodes.length === 1 || targetsOnly(fault, node);
      if (plan.some((fault) => fault.kind === kind && isHit(fault))) continue;
      const at = endOf(plan) + CALM_MS;
      const targets = { select: 'nodes', nodes: [node] } as const;
      plan.push({ id: `f${plan.length + 1}`, at, until: at + DOWN_MS, kind, targets });
    }
  }
  return plan;
}

/** A restart of all services does not show whether a caller survives the restart of its database. */
function targetsOnly({ targets }: PlannedFault, node: NodeId): boolean {
  return targets?.select === 'nodes' && targets.nodes.every((each) => each === node);
}
