// Finds the members of a group that keep reporting that they lead.

import type { FaultController } from '../../faults/controller.ts';
import type { Statuses } from '../../faults/survey.ts';
import type { NodeId } from '../../node/types.ts';
import type { Group } from '../../system/cluster-map.ts';
import { FROM_LOG } from '../../system/roles.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { PreparedRun } from '../stages/prepare.ts';
import { leadersOf } from '../topology/group-statuses.ts';
import { intactMembers } from './replica-groups.ts';
import { type Overdue, retryWithinLimit } from './retry.ts';

export interface Rivals extends Overdue {
  readonly nodes: readonly NodeId[];
  /** False if one of them may have stepped down without logging it. */
  readonly isProven: boolean;
}

/** According to the latest poll, so it sends no request. */
export function claimants(group: Group, live: LiveRun, faults: FaultController): readonly NodeId[] {
  const intact = intactMembers(group, live, faults);
  return leadersOf(group, live.monitor.last).filter((node) => intact.includes(node));
}

/** Null unless two of the present claimants report no other role until the limit, and lead then. */
export async function findRivals(
  run: PreparedRun,
  live: LiveRun,
  faults: FaultController,
  group: Group,
): Promise<Rivals | null> {
  let suspects = claimants(group, live, faults);
  let leaders = suspects;
  if (suspects.length < 2) return null;
  const overdue = await retryWithinLimit(run, live, faults, async () => {
    const statuses = await live.monitor.poll();
    leaders = leadersOf(group, statuses).filter((node) => suspects.includes(node));
    // A request that failed does not show that the node has stepped down.
    suspects = suspects.filter((node) => leaders.includes(node) || statuses.get(node) === null);
    return suspects.length < 2;
  });
  if (overdue === null || leaders.length < 2) return null;
  return { ...overdue, nodes: leaders, isProven: areProven(leaders, live.monitor.last) };
}

/** A logged role may be outdated, but no term can have had two leaders. */
function areProven(leaders: readonly NodeId[], statuses: Statuses): boolean {
  const details = leaders.map((node) => statuses.get(node)?.details ?? {});
  const terms = details.flatMap((each) => each['term'] ?? []);
  return !details.some((each) => FROM_LOG in each) || new Set(terms).size < terms.length;
}
