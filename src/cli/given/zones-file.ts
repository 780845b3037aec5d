// Reads what `--zones` names: which nodes are in which zone, and how far apart those are.

import { InputError } from '../../base/errors.ts';
import type { JsonObject } from '../../base/json.ts';
import type { NodeId } from '../../node/types.ts';
import { problemOfZones, type Zones } from '../../system/zones.ts';
import { readJsonFile } from './json-file.ts';

const SCHEMA: JsonObject = {
  type: 'object',
  required: ['nodes', 'latencyMs'],
  properties: {
    nodes: {
      type: 'object',
      additionalProperties: { type: 'array', items: { type: 'string' }, minItems: 1 },
    },
    latencyMs: {
      type: 'object',
      additionalProperties: {
        type: 'object',
        additionalProperties: { type: 'number', minimum: 0, maximum: 1_000 },
      },
    },
  },
  additionalProperties: false,
};

/** Throws an `InputError` where it does not fit the nodes. */
export function readZonesFile(path: string, nodes: readonly NodeId[]): Zones {
  const half = Math.ceil(nodes.length / 2);
  const example: Zones = {
    nodes: { eu: nodes.slice(0, half), us: nodes.slice(half) },
    latencyMs: { eu: { us: 40 } },
  };
  const zones = readJsonFile(path, SCHEMA, () => example) as Zones;
  const problem = problemOfZones(zones, nodes);
  if (problem === null) return zones;
  throw new InputError({
    message: `${path}: ${problem}`,
    hint: `an example: ${JSON.stringify(example)}`,
  });
}
