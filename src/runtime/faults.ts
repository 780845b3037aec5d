// Faults are data. A nemesis plans them, the run resolves their targets at the moment of injection,
// and a runtime carries them out. What only one kind of fault knows is in its record below
// nemeses/; here is what all have in common. Counterpart: jepsen.nemesis, with plans where Jepsen
// has code.

import type { Json } from '../base/json.ts';
import type { NodeId } from '../node/types.ts';

/** The nodes that a fault targets, resolved when it is injected. */
export type Target =
  | { readonly select: 'one' }
  /** As many nodes as can fail without losing a quorum. */
  | { readonly select: 'minority' }
  /** Any set of nodes that forms a quorum. */
  | { readonly select: 'majority' }
  /** The leader and just enough other nodes to commit. */
  | { readonly select: 'quorum' }
  | { readonly select: 'all' }
  | { readonly select: 'leader' }
  | { readonly select: 'follower' }
  /** All nodes in any one zone. */
  | { readonly select: 'zone' }
  /** Every node that reports this role. */
  | { readonly select: 'role'; readonly role: string }
  /** A target that the system defines (`System.targets`): nodes, or the clients of a lock. */
  | { readonly select: 'named'; readonly name: string }
  /** The node on which the fault's trigger (`moment`) occurred. */
  | { readonly select: 'there' }
  | { readonly select: 'nodes'; readonly nodes: readonly NodeId[] };

/** The fields of a planned fault that depend on its kind, including the content of `params`. */
export interface FaultFields {
  readonly targets?: Target;
  readonly params?: object;
}

/**
 * An event that a runtime can observe on a node.
 * - `logs became-leader`: the node logs a line that has this event or contains this text.
 * - `sends raft_vote`: the node sends a message of this type.
 * - `syncs`: the node starts to sync its disk.
 */
export type NodeEvent = `logs ${string}` | `sends ${string}` | 'syncs';

/**
 * A reaction of the system that can end a fault. The statuses must show it, and a write that starts
 * afterwards must succeed.
 * - `new-leader`: another node leads than at the injection.
 * - `serving`: some node leads or, in a system without leaders, answers.
 */
export type Condition = NonNullable<PlannedFault['endsWhen']>['condition'];
export const conditions: readonly Condition[] = ['new-leader', 'serving'];

/** One fault in a plan. */
export interface PlannedFault extends FaultFields {
  /** `f1`, `f2` … in order of `at`. */
  readonly id: string;
  /** The name of a nemesis. */
  readonly kind: string;
  /** Milliseconds after the start of the main phase. */
  readonly at: number;
  /** Milliseconds after the start of the main phase at which it is healed; `at < until`. */
  readonly until: number;
  /**
   * The name of a trigger from the system's `moments`, or a `NodeEvent`. The fault is armed at `at`
   * and fires when that event occurs. If it has not occurred by `until`, the fault is skipped.
   */
  readonly moment?: string;
  /** The fault may find no I/O or traffic to act on, provided that another of its kind does. */
  readonly mayMiss?: true;
  /** With `mayMiss`: the run is conclusive even if every fault of this kind misses. */
  readonly optional?: true;
  /** Heals the fault `marginMs` (default 0) after the condition holds; at `until` at the latest. */
  readonly endsWhen?: {
    readonly condition: 'new-leader' | 'serving';
    readonly marginMs?: number;
    /** If set, only a write on one of these nodes counts. */
    readonly nodes?: readonly NodeId[];
  };
}

/** A run's faults, ordered by `at`. Stored as `plan.json`, and replayable in another runtime. */
export type FaultPlan = readonly PlannedFault[];

/**
 * Messages from `from` to `to`. One end may be a client, `c3`; a fault of its connections is a
 * fault of such links.
 */
export interface Link {
  readonly from: NodeId;
  readonly to: NodeId;
}

/** `from` opened a connection to this port of `to`. Data may flow both ways on it. */
export interface UsedLink extends Link {
  readonly port: number;
}

/** What a crash in the middle of a sync leaves of what the sync was to keep. */
export type UnsyncedFate = 'kept' | 'lost' | 'torn';

/**
 * What a power loss does to unsynced writes. `lost`: all are lost. `partial`: some survive whole.
 * `torn`: some survive in part.
 */
export type PowerFate = 'lost' | 'partial' | 'torn';

/**
 * Which unsynced changes a power loss may undo. `ext4`: directory operations persist in order, and
 * with any sync. `posix`: they persist in any order, and for certain only with their directory.
 */
export type CrashModel = 'ext4' | 'posix';

/**
 * How a cluster was when a fault struck. `healthy`: it served, and all nodes answered. `degraded`:
 * it served without some of them. `stalled`: it did not serve.
 */
export const phases = ['healthy', 'degraded', 'stalled'] as const;
export type Phase = (typeof phases)[number];

/** How many of a cluster's nodes, or of its clients; a minority and a majority are two or more. */
export const sizes = ['one', 'minority', 'majority', 'all'] as const;
export type Size = (typeof sizes)[number];

/** Whom a fault struck, and when. */
export interface Hit {
  readonly size: Size;
  /**
   * What the nodes said they were, sorted: each role once; `silent` for those that said nothing,
   * `client` for clients.
   */
  readonly roles: readonly string[];
  readonly phase: Phase;
  /** What it had lain in wait for; absent: nothing. */
  readonly moment?: string;
}

/**
 * What a fault came down to once its targets were known: plain JSON, of which only the kind knows
 * more.
 */
export interface ResolvedFault {
  readonly kind: string;
  /** In a few words, what could not be done as planned and what was done instead. */
  readonly note?: string;
  /** Only for a fault with a `moment`, which always has a note: it could not be done as planned. */
  readonly isSubstitute?: true;
  readonly [field: string]: unknown;
}

/** What was measured to show that a fault took effect. */
export interface Evidence {
  /** Whether the measurement shows that it did. */
  readonly effective: boolean;
  /** Set if it had no effect because its target offered nothing to act on, such as an empty disk. */
  readonly missed?: true;
  /** With `missed`: the targets on which the attempt showed that this kind of fault cannot work. */
  readonly unavailableOn?: readonly NodeId[];
  /** One sentence with the figures: `14 packets dropped on n1→n2`. */
  readonly summary: string;
  /** How it was done: `iptables`, `SIGKILL`, `libfaketime` … */
  readonly mechanism: string;
  readonly measurements: Json;
  /** Only for a fault with `endsWhen`. */
  readonly ending?: Ending;
}

/** Whether and when the condition of a fault held. */
export interface Ending {
  readonly condition: Condition;
  /** Nanoseconds since the start of the run; null if the fault ended first. */
  readonly heldAt: number | null;
  readonly summary: string;
}
