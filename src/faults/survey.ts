// The polled state of a cluster, from which the controller resolves the targets of faults.

import type { NodeId } from '../node/types.ts';
import type { Phase } from '../runtime/faults.ts';
import type { NamedTarget, NodeStatus } from '../system/system.ts';

export type Statuses = ReadonlyMap<NodeId, NodeStatus | null>;

/** What the statuses say that targets stand for, and how the cluster is. */
export interface Survey {
  readonly phase: Phase;
  readonly leader: NodeId | null;
  readonly roles: Readonly<Record<NodeId, string>>;
  readonly named: Readonly<Record<string, NamedTarget>>;
}
