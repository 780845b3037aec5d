// One way to reach nodes that Ordeal did not start.

import type { NodeId } from '../../node/types.ts';
import type {
  Ability,
  Capabilities,
  Capability,
  Cluster,
  ClusterSpec,
  ExtraAbility,
} from '../types.ts';

export interface AttachBackend {
  /** The reason for each ability that `capabilities` does not list. Default: the nodes are not Ordeal's. */
  readonly otherwise?: Capability;
  /** The runtime refuses the abilities that are absent. */
  capabilities(): Promise<Partial<Capabilities>>;
  /** The targets and commands of a run with these needs, for `--dry-run`. Changes nothing. */
  describe(
    nodes: readonly NodeId[],
    needs: readonly (Ability | ExtraAbility)[],
  ): Promise<readonly string[]>;
  /** See `Runtime.start`. Stopping the cluster leaves the nodes running, unless it has deployed them. */
  start(spec: ClusterSpec, signal: AbortSignal): Promise<Cluster>;
}
