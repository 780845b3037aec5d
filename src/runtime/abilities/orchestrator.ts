// The abilities of a cluster whose nodes Kubernetes starts and restarts.

import type { NodeId } from '../../node/types.ts';

/**
 * What a node loses besides other nodes, from the least to the most:
 * - `api-server`: only the API server.
 * - `all-but-probes`: also DNS, operators and all other pods, but the kubelet's probes reach it.
 * - `all`: the probes too.
 */
export type OutsideReach = 'api-server' | 'all-but-probes' | 'all';

export interface OutsideCut {
  readonly node: NodeId;
  readonly reach: OutsideReach;
}

export interface Rollout {
  /** The nodes whose new pods became ready. */
  readonly replaced: readonly NodeId[];
  /** Why it did not finish, or could not begin. */
  readonly problem?: string;
  readonly isImpossible?: true;
}

export interface UnreadyPod {
  readonly node: NodeId;
  /** A clause, such as `pod db-0 is not ready: container db has not passed its probes`. */
  readonly text: string;
  /** Until then it may still be starting. In nanoseconds since the start of the run. */
  readonly startingUntil: number;
  /** How long its readiness probe needs to see that it serves again. */
  readonly probeMs: number;
  /** Asks for the latest warning about the pod, such as the output of its failed probe. */
  readonly lastWarning: () => Promise<string | undefined>;
}

export interface Orchestrator {
  /** Sets the cuts of all nodes, in both directions (`cut-outside`). Each node is listed once at most. */
  setCuts(cuts: readonly OutsideCut[]): Promise<void>;
  /**
   * The packets from and to the outside that a node's current pod has dropped, before and after a
   * probe to the API server. Null if the node has no pod.
   */
  probeCut(node: NodeId): Promise<{ readonly before: number; readonly after: number } | null>;
  /** False while a node has no pod, in which a link could be measured. */
  hasNetwork(node: NodeId): boolean;
  /** Whether no fault keeps a node down, but its pod cannot start while another one is faulty or not ready. */
  isBlocked(node: NodeId): boolean;
  /**
   * Null if as many pods are ready as at the start. No Service sends requests to the others. The
   * `excused` nodes, and those that their StatefulSet starts only after them, need not be ready.
   */
  unready(excused: readonly NodeId[]): UnreadyPod | null;
  /** How long a pod whose readiness probe fails may still be reported as ready. */
  readinessLagMs(): number;
  /** Kills a node's containers, which the kubelet restarts in the same pod (`crash-in-place`). */
  crash(node: NodeId): Promise<void>;
  /** Deletes a node's pod gracefully, and lets its controller replace it at once (`replace-pods`). */
  replace(node: NodeId): Promise<void>;
  /** Restarts the workloads of these nodes, and waits for the end of that (`replace-pods`). */
  rollOut(nodes: readonly NodeId[]): Promise<void>;
  lastRollout(): Rollout | null;
}
