// What nodes have left on their disks, for the invariants that could not look into them.

import type { NodeId } from '../../node/types.ts';
import type { LiveRun } from '../live/live-run.ts';
import type { InvariantWatch } from './watch.ts';

/** Kills all nodes first, so that nothing is written meanwhile; does nothing where none asks. */
export async function lookAtFiles(live: LiveRun, invariants: InvariantWatch): Promise<void> {
  const { cluster, monitor } = live;
  const names = invariants.filesWanted;
  const { processes } = cluster;
  const readStored = cluster.observation?.readStored;
  if (processes === undefined || readStored === undefined || names.length === 0) return;
  const statuses = monitor.last;
  live.clients.close();
  await Promise.all(cluster.nodes.map((node) => processes.kill(node)));
  for (const name of names) {
    const texts = await Promise.all(cluster.nodes.map((node) => readStored(node, name)));
    const files = cluster.nodes.flatMap((node, place): [NodeId, string][] => {
      const text = texts[place];
      return typeof text === 'string' ? [[node, text]] : [];
    });
    invariants.left(name, new Map(files), statuses, cluster.clock.now());
  }
}
