// Where things are: nodes in zones, and every key with a zone of its own or with all of them.

import type { JsonObject } from '../../src/base/json.ts';
import type { NodeId } from '../../src/node/types.ts';
import { checksum } from '../wire/checksum.ts';

/** What all nodes agree on. */
export const GLOBAL = 'global';

export type Places = Readonly<Record<string, readonly NodeId[]>>;

/** The groups of nodes that agree on something: those of each zone, and all. */
export function placesOf(options: JsonObject, nodes: readonly NodeId[]): Places {
  const zones = (options['zones'] ?? {}) as Places;
  return { ...zones, [GLOBAL]: nodes };
}

/** Half of all keys are everybody's, the others each belong to one zone. */
export function placeOf(key: string, places: Places): string {
  const zones = Object.keys(places).filter((name) => name !== GLOBAL);
  const drawn = Number.parseInt(checksum(key), 16) % (2 * Math.max(1, zones.length));
  return zones[drawn] ?? GLOBAL;
}
