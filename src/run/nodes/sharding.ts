// Learns how the nodes of a sharded store refuse the keys of other shards. Such a node may stop
// serving for good: it becomes a replica, or the workload no longer uses its keys.

import type { Op } from '../../history/types.ts';
import type { NodeId } from '../../node/types.ts';
import type { ClusterFacts } from './cluster-facts.ts';
import { type Access, isDeliberate, isReferral, patternOf, suggestsStart } from './refusals.ts';

/** An election makes a node stop serving once; a sharded store does so all the time. */
export const RELAPSES_MIN = 4;
/** Bounds the memory for errors whose texts all differ. */
export const PATTERNS_MAX = 100;

interface Sighting {
  readonly nodes: Set<NodeId>;
  /** How often the error directly followed a success of the same node. */
  relapses: number;
  isRefusal: boolean;
}

export class Sharding {
  /** Whether a node has kept alternating between successes and referrals, while others served. */
  alternates = false;
  readonly #cluster: ClusterFacts;
  /** By pattern. */
  readonly #errors = new Map<string, Sighting>();
  #hasRefusals = false;
  #hasHandover = false;

  constructor(cluster: ClusterFacts) {
    this.#cluster = cluster;
  }

  /** False for a sharded store that forwards every request: each of its nodes must serve again. */
  get refusesKeys(): boolean {
    return this.alternates || (this.#hasRefusals && this.#cluster.topology() === 'sharded');
  }

  /** Whether a node that has served may later only refer to others. */
  get mayStopServing(): boolean {
    return this.refusesKeys || (this.#hasHandover && this.#cluster.topology() === 'unknown');
  }

  /** Whether a node that keeps referring to others might only have changed its role. */
  get hasUnclearRoles(): boolean {
    const topology = this.#cluster.topology();
    return topology === 'leaderless'
      ? this.#hasHandover
      : topology === 'sharded' || topology === 'unknown';
  }

  /** Takes the errors before the first fault. */
  learn(node: NodeId, error: Op, access: Access, isRelapse: boolean): void {
    if (suggestsStart(error) || this.#errors.size >= PATTERNS_MAX) return;
    const pattern = patternOf(error, this.#cluster.names);
    const seen = this.#errors.get(pattern) ?? { nodes: new Set(), relapses: 0, isRefusal: false };
    this.#errors.set(pattern, seen);
    seen.nodes.add(node);
    if (isRelapse) seen.relapses++;
    seen.isRefusal ||=
      isReferral(error, access) ||
      seen.relapses >= RELAPSES_MIN ||
      (seen.nodes.size > 1 && isDeliberate(error, access));
    this.#hasRefusals ||= seen.isRefusal;
    this.#hasHandover ||= isRelapse && isReferral(error, access);
  }

  /** Whether a healthy node returns this error for a key that it does not serve. */
  isRefusal(error: Op, access: Access): boolean {
    if (!this.refusesKeys) return false;
    return isReferral(error, access) || this.#sightingOf(error)?.isRefusal === true;
  }

  /** Whether the store is known to refuse keys in another way than with this error. */
  rulesOut(error: Op): boolean {
    return this.refusesKeys && this.#hasRefusals && this.#sightingOf(error) === undefined;
  }

  #sightingOf(error: Op): Sighting | undefined {
    return this.#errors.get(patternOf(error, this.#cluster.names));
  }
}
