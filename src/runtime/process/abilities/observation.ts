// Reports the events of local processes, and the metrics and files that their host can read.

import type { Observation } from '../../abilities/observation.ts';
import type { NodeEvents } from '../../observation/node-events.ts';
import type { NodeHost } from '../node-host.ts';

export function createPipedObservation(events: NodeEvents, host: NodeHost): Observation {
  return {
    // What a node syncs is between it and its disk.
    next: (event, signal) => (event === 'syncs' ? null : events.next(event, signal)),
    watch: (watcher, signal) => events.watch(watcher, signal),
    ...host.observation,
  };
}
