// The claims of a test: what its config, its map and the request say will be tested. Each counts as
// untested until a recorded fact shows otherwise, which src/verdict/audit decides.

import type { JsonObject } from '../base/json.ts';
import type { NodeId } from '../node/types.ts';

interface Placed {
  /** Its position in the config, such as `ordeal.yaml:12`. Absent if the config does not state it. */
  readonly place?: string | undefined;
}

/** An instance of a service in `clientServices` receives requests. */
export interface ClientServiceClaim extends Placed {
  readonly kind: 'client-service';
  readonly node: NodeId;
  /** False if the client cannot use it, as for a sentinel or a service without a port. */
  readonly takesClients: boolean;
  /** Set if the config has no `clientServices`, and the node may or may not serve clients. */
  readonly isImplied?: true;
  /** Absent for a part of a test, which may be too short to reach it. */
  readonly extent?: 'shortened' | 'whole';
}

/** A node is the target of a fault. */
export interface MemberClaim extends Placed {
  readonly kind: 'member';
  readonly node: NodeId;
}

/** A service that is not a node runs the image and the command of `member`. No fact can test it. */
export interface UnlistedServiceClaim extends Placed {
  readonly kind: 'unlisted-service';
  readonly service: string;
  readonly member: string;
}

/** The workloads whose requests a setting of a client changes. */
export interface SettingUse {
  /** Default: all. */
  readonly workloads?: readonly string[];
  /** Why the other workloads ignore it, and what to change. Default: the advice to use one of these. */
  readonly remedy?: string;
}

/** The requests of a workload use a setting that the config or the command line states. */
export interface SettingClaim extends SettingUse, Placed {
  readonly kind: 'client-setting';
  readonly name: string;
  /** Whether `--option` states it, and not the config's `client`. */
  readonly isOption: boolean;
}

/** A majority of these voters loses its unsynced data at once. */
export interface PowerLossClaim extends Placed {
  readonly kind: 'power-loss';
  readonly voters: readonly NodeId[];
}

/** Why a test cannot show the failover of a group. */
export type Untestable =
  'one-voter' | 'no-client' | 'no-nemesis' | 'few-voters' | 'no-leader' | 'only-main-group';

/** A group serves without its leader, or without a minority. */
export interface FailoverClaim extends Placed {
  readonly kind: 'failover';
  readonly group: string;
  readonly isMain: boolean;
  /** Whether a test that does not show it is `unknown`. */
  readonly isRequired: boolean;
  readonly untestable?: Untestable | undefined;
}

export type Claim =
  | ClientServiceClaim
  | MemberClaim
  | PowerLossClaim
  | UnlistedServiceClaim
  | SettingClaim
  | FailoverClaim;

/** The part of the claims that needs only the config. */
export interface Declarations {
  readonly claims: readonly Claim[];
  /** The claims about the client, if a run sets these `options`. */
  readonly settings: (options: JsonObject) => readonly SettingClaim[];
  /** The name of the field that sets the grace period of a stop. */
  readonly graceSetting?: string;
  /** The position of the field that promises a failover. */
  readonly failoverPlace?: string | undefined;
}
