// How a system changes under load: its membership, and the versions that its nodes run.

import type { NodeId } from '../node/types.ts';
import type { NodeAccess } from './node-access.ts';

/** The membership as the system reports it. */
export interface Members {
  readonly voters: readonly NodeId[];
  /** Members that receive data, but do not count towards a quorum. */
  readonly learners?: readonly NodeId[];
  /** During joint consensus: the previous voters, of which a quorum is still required. */
  readonly outgoing?: readonly NodeId[];
}

/**
 * `access` leads to a running member, the leader if there is one. A hook that rejects or times out
 * may still take effect: Ordeal reads `members`, and calls it again if the change is not there.
 */
export type MemberHook = (access: NodeAccess, node: NodeId, signal: AbortSignal) => Promise<void>;

/** A node always joins with an empty disk. Unless `rejoin` is set, it also has a new name. */
export interface Membership {
  /** The fewest voters that a change may leave. */
  readonly minimum: number;
  /** Whether a removed member may join again under its old name, after its data was deleted. */
  readonly rejoin?: boolean;
  /** All nodes that could join these initial ones, in order. A run prepares as many as it needs. */
  spares(nodes: readonly NodeId[]): readonly NodeId[];
  /** The committed membership. It should reject rather than return a stale one. */
  members(access: NodeAccess, signal: AbortSignal): Promise<Members>;
  /** Announces a node before it is started. */
  readonly add?: MemberHook;
  /** Makes a node a voter after it was started. */
  readonly promote?: MemberHook;
  readonly remove: MemberHook;
  /** Promotes `node` and removes `old` in one change. Default: `promote`, then `remove`. */
  replace?(access: NodeAccess, old: NodeId, node: NodeId, signal: AbortSignal): Promise<void>;
}

export interface Versions {
  /** Oldest first. All nodes start in the first. */
  readonly names: readonly string[];
  /** Whether a node differs between two versions; a database beside an application may not. */
  differs?(node: NodeId, from: string, to: string): boolean;
  /** False if an upgraded node cannot return to the previous version. Default: true. */
  readonly rollback?: boolean;
}
