// Reports the events of nodes that each have a sandbox.

import type { Observation } from '../../abilities/observation.ts';
import type { NodeEvents } from '../../observation/node-events.ts';

/** Only logs come by here: messages go from node to node. */
export function createLogObservation(events: NodeEvents): Observation {
  return {
    next: (event, signal, nodes) =>
      event.startsWith('logs ') ? events.next(event, signal, nodes) : null,
    watch: (watcher, signal) => events.watch(watcher, signal),
  };
}
