// Where nodes are unless a run says otherwise.

import type { NodeId } from '../../src/node/types.ts';
import type { Zones } from '../../src/system/zones.ts';

const NAMES = ['north', 'east', 'south'] as const;
const LATENCY_MS = { north: { east: 15, south: 30 }, east: { south: 25 } };

/** Three zones, each with every third node. */
export function usualZones(nodes: readonly NodeId[]): Zones {
  const inZone = (place: number): readonly NodeId[] =>
    nodes.filter((_, index) => index % NAMES.length === place);
  return {
    nodes: Object.fromEntries(NAMES.map((name, place) => [name, inZone(place)])),
    latencyMs: LATENCY_MS,
  };
}
