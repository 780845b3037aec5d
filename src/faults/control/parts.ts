// The inputs of a fault controller, and the state that its parts share.

import type { Random } from '../../base/random.ts';
import type { NodeId } from '../../node/types.ts';
import type { FaultPlan, Link } from '../../runtime/faults.ts';
import type { Capabilities, Cluster } from '../../runtime/types.ts';
import type { Moment, NodeStatus } from '../../system/system.ts';
import type { ClockLog } from '../clock-log.ts';
import type { Disturbance } from '../disturbance.ts';
import type { Encounters } from '../encounters.ts';
import type { FaultLog, FaultLogOptions } from '../fault-log.ts';
import type { OwnFaults } from '../own-faults.ts';
import type { Reactions } from '../reactions.ts';
import type { Roster } from '../roster.ts';
import type { Survey } from '../survey.ts';
import type { Turns } from '../turns.ts';
import type { UndisturbedClocks } from '../undisturbed-clocks.ts';
import type { ClusterView } from '../vocabulary/cluster-view.ts';
import type { Nemesis } from '../vocabulary/nemesis.ts';
import type { SystemAccess } from '../vocabulary/procedure.ts';
import type { ActiveFaults } from './active-faults.ts';
import type { Endings } from './endings.ts';

/** Clients that Ordeal does not drive. They may connect at any time, so their links count as open. */
export interface ExternalClients {
  /** The named target that stands for them. */
  readonly target: string;
  readonly links: readonly Link[];
}

export interface FaultControllerOptions extends FaultLogOptions {
  readonly externalClients?: ExternalClients | undefined;
  readonly cluster: Cluster;
  readonly roster: Roster;
  /** Required if the plan has procedures. */
  readonly access?: SystemAccess;
  readonly capabilities: Capabilities;
  readonly plan: FaultPlan;
  readonly random: Random;
  /** What the nodes are: asked now, or as they said last. */
  readonly survey: (
    isAsked: boolean,
  ) => Promise<Survey & Pick<ClusterView, 'traffic' | 'httpCalls' | 'stubs'>>;
  readonly group?: () => ClusterView['group'];
  /** For scripts: requests the status of one node. */
  readonly statusOf?: (node: NodeId) => Promise<NodeStatus | null>;
  /** See `ScriptContext.tolerates`. */
  readonly tolerates?: (nemesis: string) => boolean;
  /** What faults may lie in wait for. */
  readonly moments: readonly Moment[];
  /** The record of a kind of fault. */
  readonly nemesisOf: (kind: string) => Nemesis;
  /** Measures clocks, and keeps what was measured. */
  readonly clocks: ClockLog;
  readonly encounters: Encounters;
  readonly reactions: Reactions;
  /** What the system's own definition does. */
  readonly own: OwnFaults;
  /** Whether each action is over before the next one begins, however late that makes it. */
  readonly oneByOne: boolean;
}

export interface ControllerParts extends FaultControllerOptions {
  readonly disturbance: Disturbance;
  readonly active: ActiveFaults;
  readonly log: FaultLog;
  readonly endings: Endings;
  readonly turns: Turns;
  readonly undisturbed: UndisturbedClocks;
}
