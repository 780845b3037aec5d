// A procedure is a fault of several steps that each wait for the system, such as a rolling upgrade.
// It starts at `at` and ends when its last step does. Procedures run one at a time.

import type { Random } from '../../base/random.ts';
import type { NodeId } from '../../node/types.ts';
import type { Evidence, PlannedFault } from '../../runtime/faults.ts';
import type { Cluster } from '../../runtime/types.ts';
import type { NodeAccess } from '../../system/node-access.ts';
import type { NodeStatus, System } from '../../system/system.ts';

export type ChangingSystem = Pick<System, 'name' | 'membership' | 'versions' | 'disks'>;

export interface InitialCluster {
  readonly system: ChangingSystem;
  readonly nodes: readonly NodeId[];
}

export interface ArrangeOptions extends InitialCluster {
  readonly random: Random;
  /** Whether the faults may be stretched over the run, instead of keeping their windows. */
  readonly mayStretch: boolean;
}

/** All faults of one kind in a plan, in order. Each depends on the ones before it. */
export type Series<Fields> = readonly (PlannedFault & Fields)[];

export interface SeriesProblem {
  /** As in `FieldProblem`. */
  readonly field: string;
  readonly message: string;
  readonly fault: PlannedFault;
  readonly remedy: string;
}

export interface Procedure<Fields, Resolved> {
  /** Why this cluster does not support these faults (default: generated ones); null if it does. */
  obstacle(
    cluster: InitialCluster,
    faults?: Series<Fields>,
  ): { readonly reason: string; readonly remedy: string } | null;
  /** The fault that `ordeal validate` tries, and the length of its run. */
  trial(cluster: InitialCluster): { readonly fields: Fields; readonly timeLimitMs: number };
  /** Turns independently generated faults into a valid series. */
  arrange(faults: Series<Fields>, options: ArrangeOptions): Series<Fields>;
  /** The first fault that is impossible after the ones before it. */
  problem(faults: Series<Fields>, cluster: InitialCluster): SeriesProblem | null;
  /** How many spare nodes join. Present if the procedure changes the set of nodes. */
  spares?(faults: Series<Fields>): number;
  /** The versions that nodes are restarted in. */
  versions?(faults: Series<Fields>, cluster: InitialCluster): readonly string[];
  /** The nodes among which its targets are chosen. Default: all active ones. */
  candidates?(context: ProcedureContext, signal: AbortSignal): Promise<readonly NodeId[]>;
  /** If the result is neither effective nor `missed`, no further procedure starts. */
  run(resolved: Resolved, context: ProcedureContext): Promise<Evidence>;
}

export interface ClusterHealth {
  readonly statuses: ReadonlyMap<NodeId, NodeStatus | null>;
  readonly leader: NodeId | null;
  readonly isReady: boolean;
}

/** How procedures reach the system under test. */
export interface SystemAccess {
  readonly system: ChangingSystem;
  poll(): Promise<ClusterHealth>;
  accessTo(node: NodeId): NodeAccess;
}

export interface ProcedureContext extends SystemAccess {
  readonly cluster: Cluster;
  readonly nodes: NodeControl;
  /** See `Roster`. */
  readonly roster: {
    readonly active: readonly NodeId[];
    readonly members: readonly NodeId[];
    configurations: readonly (readonly NodeId[])[];
    version: string | undefined;
    bystanders: readonly NodeId[] | null;
  };
  /** False once the main phase is over. */
  isUnderLoad(): boolean;
  /** Waits for an equal share of the rest of the fault's window, or until the main phase ends. */
  pace(shares: number): Promise<void>;
  /**
   * Repeats `attempt` until it returns something other than null. Rejects with `explain()` if the
   * run is aborted, or if the attempts go on for too long after all other faults were healed.
   */
  until<T>(attempt: (signal: AbortSignal) => Promise<T | null>, explain: () => string): Promise<T>;
}

/** Changes the desired state of nodes. A node that another fault holds down starts after it. */
export interface NodeControl {
  /** Starts a spare on the same side of all partitions as `beside`. A retired node keeps its links. */
  join(node: NodeId, beside: NodeId): Promise<void>;
  /** Kills a node. It stays down unless it joins again. */
  retire(node: NodeId): Promise<void>;
  /**
   * Deletes the data of a retired node, and describes it; null if there was none. Unlike a disk
   * fault, this excuses no later failure of the node.
   */
  replaceDisk(node: NodeId): Promise<string | null>;
  /** Whether a disk fault has destroyed data that the node had synced. */
  isDamaged(node: NodeId): boolean;
  /** Stops a node gracefully, and starts it in this version. */
  restartIn(node: NodeId, version: string): Promise<void>;
  /** Sets whether a server may exit by itself during this procedure. It is then restarted. */
  allowExit(node: NodeId, isAllowed: boolean): void;
  /** Why a node that this procedure started is down unexpectedly; null if it is not. */
  failureOf(node: NodeId): Promise<string | null>;
  /** Whether a node refuses to start because a fault damaged its disk. */
  isBeyondRepair(node: NodeId): boolean;
}
