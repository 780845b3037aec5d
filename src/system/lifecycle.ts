// The steps that an operator performs: after each start of a node, and after a full outage.

import type { NodeId } from '../node/types.ts';
import type { NodeAccess } from './node-access.ts';

export interface Lifecycle {
  readonly afterStart?: StartHook;
  /** If it is set, the system need not recover by itself from a lost quorum. */
  readonly afterOutage?: OutageStep;
}

interface OperatorStep {
  /** Its position in the config, such as `ordeal.yaml:12`. */
  readonly place: string;
  /** Absent unless the config lists `services`, or a node is only a Kubernetes Service. */
  readonly nodes: readonly NodeId[] | undefined;
}

export interface StartHook extends OperatorStep {
  /** Whether the node accepts connections, even if its status still fails. */
  isListening(node: NodeAccess, timeoutMs: number): Promise<boolean>;
  /** Rejects until the node accepts the step. */
  run(node: NodeAccess, signal: AbortSignal): Promise<void>;
}

export interface OutageStep extends OperatorStep {
  /** `access` must have `operate`. */
  run(access: NodeAccess, members: readonly NodeId[], signal: AbortSignal): Promise<void>;
}
