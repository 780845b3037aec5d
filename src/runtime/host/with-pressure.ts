// Adds CPU and memory faults to a real cluster, given a control group for each node.

import { sleep } from '../../base/clock.ts';
import type { NodeId } from '../../node/types.ts';
import type { Exhaustion, Pressure, Throttling } from '../abilities/pressure.ts';
import { wrapCluster } from '../abilities/wrap-cluster.ts';
import type { Cluster, ClusterSpec } from '../types.ts';

export const CPU_PERIOD_MICROSECONDS = 100_000;

export interface ControlGroup {
  /** CPU microseconds per period; null for no limit. */
  setCpuQuota(quota: number | null): Promise<void>;
  /** Returns the new limit, or null: cgroup v1 refuses one below the memory in use. */
  limitMemory(bytes: number): Promise<number | null>;
  restoreMemory(): Promise<void>;
  /** The counters may start again with each incarnation. */
  throttling(): Promise<Throttling>;
  memoryBytes(): Promise<number>;
  outOfMemoryKills(): Promise<number>;
  /** Starts a short-lived process in the group. With cgroup v1, only an allocation causes a kill. */
  allocate(): Promise<void>;
}

const NONE: Throttling = { periods: 0, throttledPeriods: 0, throttledNs: 0 };
const MEMORY_STEPS_MAX = 12;
const STEP_MS = 100;
/** Longer than a runtime waits for a node's last output before it reports the exit. */
const EXIT_REPORT_MS = 300;

export function needsControlGroups({ needs = [] }: ClusterSpec): boolean {
  return needs.includes('limit-resources');
}

export function withPressure(cluster: Cluster, groupOf: (node: NodeId) => ControlGroup): Cluster {
  const starving = new Set<NodeId>();
  const exhaustions = new Map(cluster.nodes.map((node): [NodeId, Exhaustion[]] => [node, []]));
  return wrapCluster(cluster, {
    onNodeExit: (callback) =>
      cluster.onNodeExit((exit) => {
        if (!starving.has(exit.node)) callback(exit);
      }),
    pressure: {
      ...createThrottle(groupOf),
      exhaustions: (node) => [...(exhaustions.get(node) ?? [])],
      async exhaustMemory(node) {
        if ((await cluster.nodeState(node)).status !== 'running')
          return cluster.processes?.kill(node);
        starving.add(node);
        try {
          exhaustions.get(node)?.push(await lowerMemory(cluster, node, groupOf(node)));
        } finally {
          await cluster.processes?.kill(node);
          await Promise.all([groupOf(node).restoreMemory(), sleep(cluster.clock, EXIT_REPORT_MS)]);
          starving.delete(node);
        }
      },
    },
  });
}

function createThrottle(
  groupOf: (node: NodeId) => ControlGroup,
): Pick<Pressure, 'throttle' | 'throttling'> {
  const totals = new Map<NodeId, Throttling>();
  /** The counters of each throttled node when its limit was set. */
  const starts = new Map<NodeId, Throttling>();
  const throttling = async (node: NodeId): Promise<Throttling> => {
    const [total = NONE, start] = [totals.get(node), starts.get(node)];
    if (start === undefined) return total;
    const now = await groupOf(node).throttling();
    const sum = (name: keyof Throttling): number =>
      total[name] + Math.max(0, now[name] - start[name]);
    return {
      periods: sum('periods'),
      throttledPeriods: sum('throttledPeriods'),
      throttledNs: sum('throttledNs'),
    };
  };
  return {
    throttling,
    async throttle(node, percent) {
      const group = groupOf(node);
      totals.set(node, await throttling(node));
      starts.delete(node);
      if (percent !== null) starts.set(node, await group.throttling());
      await group.setCpuQuota(percent === null ? null : (CPU_PERIOD_MICROSECONDS * percent) / 100);
    },
  };
}

async function lowerMemory(
  cluster: Cluster,
  node: NodeId,
  group: ControlGroup,
): Promise<Exhaustion> {
  const [usedBytes, killsBefore] = await Promise.all([
    group.memoryBytes(),
    group.outOfMemoryKills(),
  ]);
  let limitBytes: number | null = null;
  let isDown = false;
  const lowerTo = async (bytes: number): Promise<boolean> => {
    const before = limitBytes ?? Infinity;
    if (bytes > 0 && bytes < before) limitBytes = (await group.limitMemory(bytes)) ?? limitBytes;
    return (limitBytes ?? Infinity) < before;
  };
  for (let step = 0; step < MEMORY_STEPS_MAX && !isDown; step++) {
    if (!(await lowerTo(Math.floor((limitBytes ?? usedBytes) / 2)))) {
      // The kernel has reclaimed what it could. The margin is for a node that is still growing.
      const margin = limitBytes === null ? 1 + step / 50 : 1;
      await lowerTo(Math.floor((await group.memoryBytes()) * margin));
      if (limitBytes !== null) await group.allocate();
    }
    await sleep(cluster.clock, STEP_MS);
    isDown = (await cluster.nodeState(node)).status === 'down';
  }
  return {
    usedBytes,
    limitBytes,
    isKilled: isDown && (await group.outOfMemoryKills()) > killsBefore,
  };
}
