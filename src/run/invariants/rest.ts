// What a system does by itself once nothing is broken and nobody asks for anything any more: a
// follower catches up, locks whose holders are gone become free, what is in doubt is decided.

import type { Statuses } from '../../faults/survey.ts';
import type { NodeId } from '../../node/types.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { InvariantWatch } from './watch.ts';

/**
 * Closes the clients and waits until all duties are done, each for as long as it may take. What
 * nodes say that are not among `undamaged` does not count: they need not come back. Nor need a
 * node catch up that may not be a member.
 */
export async function awaitRest(
  live: LiveRun,
  invariants: InvariantWatch,
  undamaged: readonly NodeId[],
): Promise<void> {
  live.clients.close();
  const { clock } = live.cluster;
  const start = clock.now();
  const areDone = (statuses: Statuses): boolean => {
    const { members } = live.roster;
    const counted = [...statuses].map(
      ([node, status]) =>
        [node, undamaged.includes(node) && members.includes(node) ? status : null] as const,
    );
    return invariants.areDutiesDone(new Map(counted), start, clock.now());
  };
  await live.monitor.until(areDone, Number.POSITIVE_INFINITY, live.signals.work);
}
