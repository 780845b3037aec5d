// A script is a fault that changes its desired state in reaction to the system. It runs from the
// injection until the fault is healed, and then its pending call rejects. Only the simulator can
// react between two events, so a script needs the ability `watch-sends`.

import type { JsonObject } from '../../base/json.ts';
import type { Random } from '../../base/random.ts';
import type { NodeId } from '../../node/types.ts';
import type { Send } from '../../runtime/abilities/observation.ts';
import type { Cluster } from '../../runtime/types.ts';
import type { Asks } from './asks.ts';

export interface Script<Resolved> {
  /** The nodes or links that it targets over time, for reports. This state is never applied. */
  scope(resolved: Resolved): Asks;
  run(resolved: Resolved, context: ScriptContext): Promise<void>;
}

export type ScriptEvent =
  | ({ readonly event: 'send' } & Send)
  /** A client's operation other than a read succeeded. */
  | { readonly event: 'write'; readonly invokedMs: number };

/** One thing that a script did. `time` is in nanoseconds since the start of the run. */
export type ScriptStep = JsonObject & { readonly time: number };

export interface ScriptContext {
  readonly cluster: Cluster;
  readonly random: Random;
  /** The current members, without those that can no longer start. */
  nodes(): readonly NodeId[];
  nowMs(): number;
  /** Whether the system's assumptions allow the faults of this nemesis. */
  tolerates(nemesis: string): boolean;
  /** The term in which a node claims to lead (empty if it reports none), or null. */
  claimOf(node: NodeId): Promise<string | null>;
  /** Replaces the fault's desired state. */
  set(asks: Asks): Promise<void>;
  sleep(ms: number): Promise<void>;
  /** The listener runs inside a node's turn, so it must only take notes. */
  listen(listener: (event: ScriptEvent) => void): void;
  /** Whether a matching event came in time. Resolves at the instant of that event. */
  waitFor(matches: (event: ScriptEvent) => boolean, limitMs: number): Promise<boolean>;
  /** Adds a step to `EvidenceContext.steps`. */
  record(step: JsonObject): void;
}
