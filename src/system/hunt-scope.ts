// The parts of a system that only hunts exercise. A search over `--seeds` leaves them out, so that
// each of its seeds keeps its run.

import type { JsonObject } from '../base/json.ts';
import type { Body, NodeId } from '../node/types.ts';

/** A supported configuration. Its options belong together, or change the system's guarantees. */
export interface Variant {
  readonly options?: JsonObject;
  /** Default: any workload whose guarantees the system provides with these options. */
  readonly workload?: string;
  /** Workload settings, in addition to those that follow from `System.promises`. */
  readonly settings?: { readonly negativeBalances?: boolean; readonly maxStaleness?: number };
  /** The configuration is safe only with synchronised clocks. */
  readonly needsSteadyClocks?: true;
}

export interface HuntScope {
  readonly variants?: readonly Variant[];
  /** Those of the system's workloads that are sampled only through a variant. */
  readonly variantWorkloads?: readonly string[];
  /** The read requests that this node must answer without an error in a healthy cluster. */
  readonly reads?: (node: NodeId, nodes: readonly NodeId[], options: JsonObject) => readonly Body[];
}
