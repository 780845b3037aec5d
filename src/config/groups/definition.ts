// The public types of `groups`.

import type { StatusRequest } from '../../clients/hooks/node-requests.ts';
import type { StatusHook } from '../definition.ts';

/** Nodes that replicate the same data. The name of a Compose service stands for all its instances. */
export interface GroupDefinition {
  /** The members. A node can be in several groups. */
  readonly nodes: readonly string[];
  /** The members that count toward a quorum. Default: all. */
  readonly voters?: readonly string[];
  /** The members that hold no data, such as arbiters. */
  readonly witnesses?: readonly string[];
  /** The group or node that elects the leader. Default: the group's own voters. */
  readonly electedBy?: string;
  /**
   * A function, a request, the name of a bundled client, or `none` for a port check. Default: the
   * system's `status`, or the bundled status of the group's server.
   */
  readonly status?:
    | StatusHook
    | (StatusRequest & { readonly role: string })
    | 'etcd'
    | 'postgresql'
    | 'redis'
    | 'none';
  /** Default: learned in each run. */
  readonly topology?: 'leader' | 'sharded' | 'leaderless';
  /** The role of the leader, unless it is `leader`, `primary` or `master` in any letter case. */
  readonly leaderRole?: string;
  /** `true` requires a failover. Set it to `false` if only an operator replaces a lost leader. */
  readonly automaticFailover?: boolean;
}
