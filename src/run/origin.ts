// Where the failure of a simulated run comes from, as it is stored with the run (`origin.json`). A
// future is the run itself up to a moment, with other draws of the network, the disks, the nodes
// and the clients from there on, and no further faults.

import type { Proportion } from '../base/proportion.ts';

export interface Origin {
  /** Of the failure that was looked into. */
  readonly signature: string;
  /** When it was complete: nanoseconds since the start of the run, as everywhere here. */
  readonly failedAt: number;
  /** Ascending, from the start of the run to its failure. */
  readonly curve: readonly CurvePoint[];
  /** What made it inevitable, ascending; empty where most futures of its start fail. */
  readonly causes: readonly Cause[];
}

/** How many futures of a moment fail, in whatever way. */
export interface CurvePoint extends Proportion {
  readonly time: number;
}

/** How many futures fail without something, and with it. */
export interface Difference {
  readonly without: Proportion;
  readonly with: Proportion;
}

export interface Cause extends Difference {
  readonly time: number;
  readonly what: FaultCause | MessageCause | ChanceCause | Undecided;
}

/** A planned fault: without it, the run as it was up to then goes on to fail less often. */
interface FaultCause {
  readonly kind: 'fault';
  readonly id: string;
}

/** A single message that was sent then. */
interface MessageCause {
  readonly kind: 'message';
  readonly type: string;
  readonly src: string;
  readonly dest: string;
  /** What would have averted the failure. */
  readonly unless: 'lost' | 'delivered';
}

/** Nothing single: what the network, the disks, the nodes and the clients did since then. */
interface ChanceCause {
  readonly kind: 'chance';
  readonly since: number;
}

/** There were not futures enough to find out more than that it happened since then. */
interface Undecided {
  readonly kind: 'undecided';
  readonly since: number;
}
