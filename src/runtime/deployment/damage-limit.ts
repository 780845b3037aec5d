// Limits disk damage to nodes that the cluster can do without.

import type { NodeId } from '../../node/types.ts';
import { toleratedOf } from '../../system/quorum.ts';
import type { ClusterSpec } from '../types.ts';
import { initialNodes } from './launch-table.ts';

export interface DamageLimit {
  /** The initial nodes whose data has another copy. */
  readonly replicas: readonly NodeId[];
  /** How many of them stay a minority, even after other members were removed. */
  readonly minority: number;
}

export function damageLimit(spec: ClusterSpec): DamageLimit {
  const replicas = initialNodes(spec).filter((node) => !spec.onlyCopies?.includes(node));
  const fewest = Math.min(replicas.length, spec.votersMin ?? replicas.length);
  return { replicas, minority: toleratedOf(fewest) };
}
