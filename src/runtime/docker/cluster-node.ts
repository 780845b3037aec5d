// What a cluster in containers asks of each of its nodes, whatever runs in them.

import type { JsonObject } from '../../base/json.ts';
import type { MetricValues } from '../../node/types.ts';
import type { NodeLog } from '../node-log.ts';
import type { SandboxedNode } from '../sandbox/sandboxed-cluster.ts';
import type { ClockOffset, ClockState } from '../types.ts';
import type { Sandbox } from './sandbox.ts';

export interface ClusterNode extends SandboxedNode {
  readonly id: string;
  readonly sandbox: Sandbox;
  readonly log: NodeLog;
  /** What is worth knowing of it afterwards. */
  readonly facts: JsonObject;
  setClock(state: ClockState): Promise<void>;
  /** Null where it cannot be measured. */
  clockOffset(): Promise<ClockOffset | null>;
  /** What it has counted and measured; null where nobody knows. */
  metrics(): Promise<MetricValues | null>;
  /** A file of its storage; null where it has none. Absent: it has no storage of ours. */
  readStored?(name: string): Promise<string | null>;
  /** Stops talking to it; its containers are removed and its log is closed elsewhere. */
  close(): void;
}
