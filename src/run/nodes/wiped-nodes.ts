// Finds the members whose disk a fault has wiped, and records whether they returned.

import { nemesisOf } from '../../../nemeses/index.ts';
import type { FaultController } from '../../faults/controller.ts';
import { nodesOfDeed } from '../../faults/vocabulary/asks.ts';
import type { NodeId } from '../../node/types.ts';
import type { RunResults, RunWarning } from '../../results/run.ts';
import { wipedNodeGaps } from '../../verdict/untested/nodes.ts';
import type { LiveRun } from '../live/live-run.ts';

export function wipedMembers({ roster }: LiveRun, faults: FaultController): readonly NodeId[] {
  const targets = faults.records
    .flatMap(({ kind, resolved }) => nemesisOf(kind).once?.(resolved) ?? [])
    .filter((deed) => deed.type === 'damage' && deed.damage.type === 'wipe')
    .flatMap(nodesOfDeed);
  const undamaged = faults.undamaged();
  return roster.members.filter((node) => targets.includes(node) && !undamaged.includes(node));
}

/** Call it after the final reads. */
export function wipeWarnings(
  live: LiveRun,
  faults: FaultController,
  finalReads: RunResults['finalReads'],
): readonly RunWarning[] {
  return wipedNodeGaps(
    wipedMembers(live, faults).map((node) => ({
      node,
      finalReads: finalReads?.[node],
      lacksStatus: live.monitor.last.get(node) === null,
    })),
  );
}
