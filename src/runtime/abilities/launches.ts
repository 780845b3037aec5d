// The ability to change how a node starts: in another version, or as a new member.

import type { NodeId } from '../../node/types.ts';
import type { StartOverride } from '../implementation.ts';

export interface Launch {
  /** One of the system's versions. */
  readonly version?: string;
  /** For a node that is added: the members of the cluster that it joins, without itself. */
  readonly joining?: readonly NodeId[];
  /** For servers only. */
  readonly override?: StartOverride | undefined;
}

export interface Launches {
  /** Changes these fields for all later starts of a node. A running node is not affected. */
  setLaunch(node: NodeId, launch: Launch): void;
  /** What a node runs now; null while it is down, or if the run uses no versions. */
  runningVersion(node: NodeId): Promise<RunningVersion | null>;
}

export interface RunningVersion {
  readonly name: string;
  /**
   * Identifies what was really started, such as an image's id or a binary's hash. It is equal in two
   * versions only if they do not differ for this node.
   */
  readonly fingerprint: string;
}
