// The ability to observe which services connect to which.

import type { NodeId } from '../../node/types.ts';
import type { UsedLink } from '../faults.ts';

export interface ServiceTraffic {
  /** The nodes, followed by the helpers. */
  services(): readonly NodeId[];
  /**
   * The TCP connections that services have accepted from each other since the cluster started,
   * sorted, and each link and port once. Never rejects. Must be called every few seconds, because
   * some kernels keep no record of a connection that was closed a minute ago.
   */
  observe(): Promise<readonly UsedLink[]>;
  /**
   * True if every service has connected to every other, and the kernels record all connections.
   * `observe` can then add only further ports, and finds them however late it is called.
   */
  isComplete?(): boolean;
}
