// Reports every change of a node's role, leader, membership or version.

import { sleep } from '../../base/clock.ts';
import type { Roster } from '../../faults/roster.ts';
import type { NodeId } from '../../node/types.ts';
import type { Cluster } from '../../runtime/types.ts';
import type { NodeStatus } from '../../system/system.ts';
import type { Monitor } from './monitor.ts';

/** What Ordeal knows of a node without asking it. */
export type Standing = {
  /** Absent for a voting member. */
  readonly membership?: 'spare' | 'joining' | 'leaving' | 'removed';
  /** Present while the node is up, if the run uses several versions. */
  readonly version?: string;
};

export interface StatusWatchParts {
  readonly cluster: Cluster;
  readonly monitor: Monitor;
  readonly roster: Roster;
  readonly hasVersions: boolean;
  readonly onChange: (node: NodeId, status: NodeStatus | null, standing: Standing) => void;
}

/** Polls every `intervalMs` until the signal aborts. */
export async function watchStatuses(
  { cluster, monitor, roster, hasVersions, onChange }: StatusWatchParts,
  intervalMs: number,
  signal: AbortSignal,
): Promise<void> {
  const seen = new Map<NodeId, string>();
  while (!signal.aborted) {
    const statuses = await monitor.poll();
    for (const node of cluster.nodes) {
      const status = statuses.get(node) ?? null;
      const membership = membershipOf(node, roster);
      const running = hasVersions ? await cluster.launches?.runningVersion(node) : null;
      const key = `${status?.role} ${status?.leader} ${membership} ${running?.name}`;
      if (seen.get(node) === key) continue;
      seen.set(node, key);
      onChange(node, status, {
        ...(membership && { membership }),
        ...(running && { version: running.name }),
      });
    }
    await sleep(cluster.clock, intervalMs, signal);
  }
}

function membershipOf(node: NodeId, roster: Roster): Standing['membership'] {
  if (!roster.active.includes(node)) return roster.hasLeft(node) ? 'removed' : 'spare';
  if (roster.members.includes(node)) return undefined;
  return roster.configurations[0]?.includes(node) ? 'leaving' : 'joining';
}
