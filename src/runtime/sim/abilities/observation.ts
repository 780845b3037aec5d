// Reports the events and metrics of simulated nodes.

import type { Observation } from '../../abilities/observation.ts';
import type { NodeEvents } from '../../node-events.ts';
import type { NodeOf } from '../sim-node.ts';

export function createSimObservation(nodeOf: NodeOf, events: NodeEvents): Observation {
  return {
    next: (event, signal) => events.next(event, signal),
    metrics: async (id) => nodeOf(id).life?.metrics?.values() ?? null,
  };
}
