// Reports the events and metrics of simulated nodes.

import type { Observation } from '../../abilities/observation.ts';
import { watchSends } from '../send-watch.ts';
import type { NodeOf } from '../sim-node.ts';
import type { World } from '../world.ts';

export function createSimObservation(nodeOf: NodeOf, world: World): Observation {
  return {
    next: (event, signal) => world.events.next(event, signal),
    watch: (watcher, signal) => world.events.watch(watcher, signal),
    watchSends: (listener, signal) => watchSends(world, listener, signal),
    hasUnsynced(id) {
      const { disk } = nodeOf(id);
      return disk.written > disk.synced;
    },
    metrics: async (id) => nodeOf(id).life?.metrics?.values() ?? null,
  };
}
