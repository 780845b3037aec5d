// What of file-store can be set.

import type { JsonObject } from '../../src/base/json.ts';
import type { SystemOption } from '../../src/system/system.ts';
import { numbersOf } from '../option-values.ts';
import { REPLICA_OPTIONS } from '../raft/replica/settings.ts';

export const FILE_STORE_OPTIONS: readonly SystemOption[] = [
  ...REPLICA_OPTIONS,
  {
    name: 'replicas',
    summary: 'replicas per chunk; at least a majority',
    default: 3,
    minimum: 1,
    drawn: { minimum: 1, maximum: 5 },
  },
  {
    name: 'chunkRecords',
    summary: 'records per chunk',
    default: 20,
    minimum: 1,
    drawn: { minimum: 2, maximum: 50 },
  },
  {
    name: 'chunksMax',
    summary: 'maximum chunks per file',
    default: 1_000,
    minimum: 1,
  },
  {
    name: 'silentMs',
    summary: 'timeout before a node’s chunks are re-replicated',
    default: 500,
    minimum: 1,
    drawn: { minimum: 400, maximum: 2_000 },
  },
];

export interface Settings {
  /** Nodes that keep each chunk, where so many are well. */
  readonly replicas: number;
  /** Fewer never do: a minority of the disks may be lost, and a minority of the nodes be away. */
  readonly replicasMin: number;
  readonly chunkRecords: number;
  readonly chunksMax: number;
  readonly silentMs: number;
}

export function settingsOf(options: JsonObject, nodes: number): Settings {
  const number = numbersOf(FILE_STORE_OPTIONS, options);
  const replicasMin = Math.floor(nodes / 2) + 1;
  return {
    replicas: Math.min(nodes, Math.max(replicasMin, number('replicas'))),
    replicasMin,
    chunkRecords: number('chunkRecords'),
    chunksMax: number('chunksMax'),
    silentMs: number('silentMs'),
  };
}
