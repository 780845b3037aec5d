// What is known of a cluster at the moment a fault is injected.

import type { NodeId } from '../../node/types.ts';
import type { Link, Phase, UsedLink } from '../../runtime/faults.ts';
import type { Versions } from '../../system/changes.ts';

/** What the cluster is like at the moment of injection. */
export interface ClusterView {
  /** Absent: nobody has asked. */
  readonly phase?: Phase;
  readonly nodes: readonly NodeId[];
  /** The group under test, and the gateways that reach an isolated leader. Absent if all nodes are equal. */
  readonly group?: Readonly<Record<'nodes' | 'voters' | 'gateways', readonly NodeId[]>> | undefined;
  /** Nodes that are executing: neither down nor paused. */
  readonly running: readonly NodeId[];
  /** Where the moment came that the fault lay in wait for; absent: it waited for none. */
  readonly there?: NodeId;
  /** Null where no node says that it leads. */
  readonly leader: NodeId | null;
  /** What each node says that it is; nodes that say nothing are left out. */
  readonly roles?: Readonly<Record<NodeId, string>>;
  /** What the system's own targets stand for now; those that stand for nothing are left out. */
  readonly named?: Readonly<Record<string, Named>>;
  /** The nodes of each zone, by its name; absent or empty: there are none. */
  readonly zones?: Readonly<Record<string, readonly NodeId[]>>;
  /** The connections of clients, each with its node. */
  readonly clients?: readonly Link[];
  /**
   * The connections between services that were observed so far, sorted. Either end may be a helper,
   * which is not among `nodes`. Absent where the runtime does not observe connections.
   */
  readonly traffic?: readonly UsedLink[];
  /** The links that have carried plain HTTP requests so far. */
  readonly httpCalls?: readonly Link[];
  /** Set if the nodes are pods, which depend on the API server and may depend on other pods. */
  readonly hasOutside?: true;
  /** Stand-ins for outside services. Faults may act only on the links to them. */
  readonly stubs?: readonly NodeId[];
  /** Nodes whose synced data may be damaged without the last good copy being lost; absent: none. */
  readonly spareDisks?: readonly NodeId[];
  /** The size of the smallest set of voters that may be in force. Default: all of `nodes`. */
  readonly voters?: number;
  /** The spare node that joins next, if one is left. */
  readonly nextSpare?: NodeId | undefined;
  readonly versions?: Versions;
  /** The version that the nodes run. Default: the first. */
  readonly version?: string | undefined;
  /** See `Disks.withVolumes`. */
  readonly withVolumes?: readonly NodeId[];
}

/** Nodes, or clients (`c3`). */
export type Named = { readonly nodes: readonly NodeId[] } | { readonly clients: readonly string[] };
