// A node with a wiped disk may refuse to rejoin its cluster, but the run must then report that.

import { nemesisOf } from '../../../nemeses/index.ts';
import type { FaultController } from '../../faults/controller.ts';
import type { NodeId } from '../../node/types.ts';
import type { RunResults, RunWarning } from '../../results/run.ts';
import type { LiveRun } from '../live-run.ts';

export function wipedMembers({ roster }: LiveRun, faults: FaultController): readonly NodeId[] {
  const targets = faults.records
    .flatMap(({ kind, resolved }) => nemesisOf(kind).once?.(resolved) ?? [])
    .filter((deed) => deed.type === 'damage' && deed.damage.type === 'wipe')
    .map(({ node }) => node);
  const undamaged = faults.undamaged();
  return roster.members.filter((node) => targets.includes(node) && !undamaged.includes(node));
}

/** Call it after the final reads. */
export function wipeWarnings(
  live: LiveRun,
  faults: FaultController,
  finalReads: RunResults['finalReads'],
): readonly RunWarning[] {
  return wipedMembers(live, faults).flatMap((node): RunWarning[] => {
    const reads = finalReads?.[node];
    const isSilent = reads?.outcome !== 'served' && live.monitor.last.get(node) === null;
    if (!isSilent && reads?.outcome !== 'failed') return [];
    const why = isSilent ? 'it did not respond' : reads?.error;
    const text = `${node} did not return after its disk was wiped, so its data was not checked: ${why}`;
    return [{ code: 'node-untested', text, subject: node }];
  });
}
