// The ability to observe nodes without changing them: their events, metrics and stored files.

import type { MetricValues, NodeId } from '../../node/types.ts';
import type { NodeEvent } from '../faults.ts';

/** A node sends a message to another node, a service or a client. */
export interface Send {
  readonly from: NodeId;
  readonly to: string;
  readonly type: string;
}

export type Verb = 'logs' | 'sends' | 'syncs';

/** `what` is a log line or its event, or the type of a message. */
export type NodeWatcher = (node: NodeId, verb: Verb, what: string) => void;

export interface Observation {
  /** Reports every event that `next` can see, until the signal. A simulation does so in the node's turn. */
  watch?(watcher: NodeWatcher, signal: AbortSignal): void;
  /** Calls the listener inside each sender's turn, until the signal aborts (`watch-sends`). */
  watchSends?(listener: (send: Send) => void, signal: AbortSignal): void;
  /** Whether a power loss at this instant would discard any of the node's writes. */
  hasUnsynced?(node: NodeId): boolean;
  /**
   * The node that does this next, or null if the signal comes first. Null in place of a promise if
   * the runtime cannot observe the event. Helper services count only if `nodes` is absent.
   */
  next(
    event: NodeEvent,
    signal: AbortSignal,
    nodes?: readonly NodeId[],
  ): Promise<NodeId | null> | null;
  /**
   * What the node has counted and measured in this life; null while it cannot answer, absent where
   * nobody counts.
   */
  metrics?(node: NodeId): Promise<MetricValues | null>;
  /** A file that the program of a node that is down has synced; null where it has none. */
  readStored?(node: NodeId, name: string): Promise<string | null>;
}
