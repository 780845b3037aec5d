// The ability to hold messages, and to deliver them after their receiver has changed.

import type { NodeId } from '../../node/types.ts';
import type { ReceiverChange } from '../observation/message-trace.ts';

export interface Holds {
  /** Sets the active rules. A rule that is no longer listed delivers what it still withholds. */
  setHolds(rules: readonly HoldRule[]): void;
  /** Reports a node's polled status. Any difference in `role` or `leader` is a role change. */
  noteRole(node: NodeId, role: string, leader: NodeId | null): void;
  /** The late deliveries so far of the active rule with this seed. */
  lateDeliveries(seed: number): LateDeliveries;
}

export interface HoldRule {
  /** Identifies the rule, and selects its random stream. */
  readonly seed: number;
  /** Of 100 sampled messages, how many are withheld instead of being delivered on time. */
  readonly withholdPercent: number;
  /** Whether a message may arrive more than once, if its transport allows that. */
  readonly copies: boolean;
  /** All new messages between these nodes and the others are withheld. */
  readonly isolated: readonly NodeId[];
  /** Isolates the most recently elected leader instead, if there is one. */
  readonly followsLeader: boolean;
}

export type LateDeliveries = Readonly<Record<ReceiverChange, number>>;
