// A scenario is a sequence of ordinary faults and waits. It names nodes by their roles, and measures
// time in failovers, so that it fits any cluster.

import type { NodeId } from '../../node/types.ts';
import type { ChurnRecord, ChurnRound, SyncCrash } from './churn.ts';
import type { RaceParams, RaceRecord } from './race.ts';

/**
 * The roles are assigned when a scenario begins, except for `successor` and `there`. They apply to one
 * group, and only its voters count. Without a leader, the node whose turn it is takes that role.
 * - `minority`: as many followers as a quorum can lose. `follower` is one of them.
 * - `others`: the remaining followers, which form a majority with the leader.
 * - `leader-side`: a minority that consists of the leader and some of the `others`.
 * - `successor`: the latest leader.
 * - `electors`: the initial followers, without the `successor`.
 * - `outside-quorum`: the followers that a bare majority with the leader and the `follower` does not need.
 * - `there`: the node on which the trigger's event occurred.
 * - `gateways`: the nodes that take requests and are in no group.
 */
export const castRoles = [
  'leader',
  'follower',
  'minority',
  'others',
  'leader-side',
  'all',
  'successor',
  'there',
  'gateways',
  'electors',
  'outside-quorum',
] as const;
export type CastRole = (typeof castRoles)[number];

export const stepFaults = [
  'isolate',
  'cut-outbound',
  'cut-inbound',
  'kill',
  'pause',
  'power',
  'clock-ahead',
  'clock-back',
  'wipe',
  'add-node',
  'remove-node',
  'stop',
  'stall-disk',
  'delay',
  'upgrade',
  'crash-in-sync',
  'lose-packets',
  'rejoin-node',
  'isolate-fully',
  'cut-api',
  'crash',
  'delete',
  'rollout',
] as const;
export type StepFault = (typeof stepFaults)[number];

export const stepConditions = [
  'failover',
  'writes',
  'reads',
  'snapshot',
  'recovery',
  'time',
  'leader',
  'repair',
] as const;
export type StepCondition = (typeof stepConditions)[number];

/** Consecutive injections begin together. */
export interface InjectStep extends SyncCrash {
  readonly inject: StepFault;
  readonly on: CastRole;
  /** The other side of a partition or a delay. Default: all other nodes except the gateways. */
  readonly from?: CastRole;
  /** The length of a `stall-disk` or a `delay`. Default: longer than a failover and an operation. */
  readonly failovers?: number;
  /** Injects and heals it on one node at a time, the leader last, with a recovery after each. */
  readonly inTurn?: boolean;
}

/** Heals the faults that were injected on this role, or `all`. */
export interface HealStep {
  readonly heal: CastRole;
  readonly only?: StepFault;
}

export interface AwaitStep {
  readonly await: StepCondition;
  /** The length of `time` (default: 1), or the limit of a `failover` that need not happen. */
  readonly failovers?: number;
  /** After a `snapshot`, restarts the serving nodes, which drops the log that they hold in memory. */
  readonly restart?: boolean;
  /** The last of the `writes`, or that of a `failover`, runs alone. No client works during the next injections. */
  readonly idle?: boolean;
  /** During this `time` and the next injections, clients give up early, so that writes pile up. */
  readonly impatient?: boolean;
  /** This `time` is only for clients and messages, so it does not grow with a slow failure detector. */
  readonly brief?: boolean;
  /** This `failover` is no premise in a group whose config declares none. The wait then tests that. */
  readonly unlessFixed?: boolean;
  /** For `failover`: waits at least as long as a promised failover may take, also if none is promised. */
  readonly fullLimit?: boolean;
}

/** Tries to make a node the leader, so that clients see its copy of the data. */
export interface PromoteStep {
  readonly promote: CastRole;
}

/** Begins `ScenarioParams.race`, and names the affected nodes. The next recovery ends it. */
export interface RaceStep {
  readonly race: CastRole;
}

/** Runs this one-shot custom nemesis on the current leader, which then hands over its role. */
export interface TransferStep {
  readonly transfer: string;
}

/** Its roles are assigned anew. It ends all earlier faults, and its own last until the next round. */
export interface RoundStep {
  readonly round: ChurnRound;
}

export type ScenarioStep =
  InjectStep | HealStep | AwaitStep | PromoteStep | RaceStep | TransferStep | RoundStep;

/**
 * A node's role at an event. A `lagging-follower` has had a fault in this scenario. Without a leader,
 * the node whose turn it is counts as the `leader`.
 */
export const eventRoles = ['leader', 'former-leader', 'follower', 'lagging-follower'] as const;
export type EventRole = (typeof eventRoles)[number];

export const triggerFaults = ['power', 'kill', 'isolate', 'pause'] as const;
export type TriggerFault = (typeof triggerFaults)[number];

/** Interrupts a scenario at an event: its fault replaces the active ones, and its steps the rest. */
export interface ScenarioTrigger {
  /** `becomes ROLE`, `moment NAME`, `logs TEXT` or `file OPERATION PATTERN`. */
  readonly event: string;
  /** The text of `logs` must be a line's whole template. Otherwise any part of a line matches too. */
  readonly exact?: boolean;
  readonly role?: EventRole;
  readonly inject: TriggerFault;
  /** The event's node, or another node that leads at that time. */
  readonly on: 'there' | 'leader';
  readonly steps?: readonly ScenarioStep[];
}

export interface ScenarioParams {
  readonly name?: string;
  /** The group whose nodes take the roles. Default: the main group. */
  readonly group?: string;
  /** Limits the role `gateways` to this one. */
  readonly gateway?: NodeId;
  readonly steps: readonly ScenarioStep[];
  readonly trigger?: ScenarioTrigger;
  readonly race?: RaceParams;
  /** Default: the run's first failover. */
  readonly failoverMs?: number;
  /** A wait before the plan's first scenario, in which the members of a new cluster become voters. */
  readonly settleMs?: number;
  /** After the first three, no round begins later than this. */
  readonly churnMs?: number;
  /** Rotates the followers or, without a leader, all nodes. */
  readonly turn?: number;
  /** The nodes take turns even if one of them leads. One scenario sets it for all of its group. */
  readonly ignoreRoles?: boolean;
  /** Whether the file operations of servers are observed. A `file` trigger or `holdAt` implies it. */
  readonly watchFiles?: boolean;
}

/** The occurrences of one event on the nodes of one role, during one scenario. */
export interface Sighting {
  readonly event: string;
  readonly role: EventRole;
  readonly count: number;
  /** The first one, since the scenario began. */
  readonly afterMs: number;
  /** Whether another node led at the first one. */
  readonly hasLeader: boolean;
}

/** A system that declares this moment promises that a lagging node installs a snapshot. */
export const INSTALL_MOMENT = 'snapshot-installed';

/**
 * The facts that steps rely on. `roles` and `shard`: the faults targeted the intended nodes.
 * `absence` and `return`: the orchestrator left a node down until its healing, and started it then.
 */
export type Premise =
  | 'roles'
  | 'shard'
  | 'failover'
  | 'quorum'
  | 'writes'
  | 'reads'
  | 'snapshot'
  | 'promotion'
  | 'repair'
  | 'transfer'
  | 'absence'
  | 'return';

export interface UnmetPremise {
  readonly premise: Premise;
  /** With the remedy. */
  readonly reason: string;
  /** The remedy in a few words, if it depends on the system. */
  readonly remedy?: string;
  /** Set if the config promises it, so that the result is `unknown`. */
  readonly isPromised?: true;
}

/** One scenario as it was performed. The ids of its faults begin with its own and a dot. */
export interface ScenarioRecord {
  readonly id: string;
  /** `missed`: its trigger or its hold did not occur. `impossible`: a fault had nothing to act on. */
  readonly outcome: 'performed' | 'missed' | 'impossible' | 'unfinished';
  /** Why it was not performed. */
  readonly reason?: string;
  /** The length of the history at its start and its end. */
  readonly from: number;
  readonly until: number;
  /** False if nodes took turns in place of roles. */
  readonly hasLeader: boolean;
  /** The run's first failover, if there has been one. */
  readonly failoverMs?: number;
  /** The first failover of this scenario. */
  readonly ownFailoverMs?: number;
  /** Set if the first leader was not replaced until its peers had this long to become voters. */
  readonly settleMs?: number;
  /** The node on which the trigger fired. */
  readonly there?: NodeId;
  /** Whether the node of its last `promote` step became the leader. */
  readonly isPromoted?: boolean;
  /** Set if an awaited failover did not happen, and the system does not guarantee it. */
  readonly lacksFailover?: true;
  /** A premise that did not occur. Such a scenario is not reached, even if it was performed. */
  readonly unmet?: UnmetPremise;
  /** The event which proved that a lagging node installed a snapshot. */
  readonly install?: { readonly node: NodeId; readonly event: string };
  readonly race?: RaceRecord;
  readonly churn?: ChurnRecord;
  /** Empty if it has a trigger or rounds. */
  readonly events: readonly Sighting[];
  /** Set if there were too many different events to record all. */
  readonly hasMoreEvents?: true;
}

export type EventSource = 'becomes' | 'moment' | 'logs' | 'file';

export function splitEvent(event: string): readonly [source: EventSource, text: string] {
  const space = event.indexOf(' ');
  return [event.slice(0, space) as EventSource, event.slice(space + 1)];
}

export function hasRounds({ steps }: Pick<ScenarioParams, 'steps'>): boolean {
  return steps.some((step) => 'round' in step);
}

export function watchesFiles({ watchFiles, trigger, race }: ScenarioParams): boolean {
  if (watchFiles === true || race?.holdAt !== undefined) return true;
  return trigger !== undefined && splitEvent(trigger.event)[0] === 'file';
}
