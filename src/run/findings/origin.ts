// Where the failure of a simulated run comes from, as it is stored with the run (`origin.json`). A
// future is the run itself up to a moment, with other draws of the network, the disks, the nodes
// and the clients from there on, and no further faults.

import type { Json } from '../../base/json.ts';
import type { Proportion } from '../../base/proportion.ts';
import type { SourceLine } from '../../runtime/observation/program-calls.ts';

export interface Origin {
  /** Of the failure that was looked into. */
  readonly signature: string;
  /** When it was complete: nanoseconds since the start of the run, as everywhere here. */
  readonly failedAt: number;
  /** Ascending, from the start of the run to its failure. Empty if replays found the cause. */
  readonly curve: readonly CurvePoint[];
  /** What made it inevitable: at most one fault, and then at most one message or interval. */
  readonly causes: readonly Cause[];
  /** The request that the violation concerns. `operation` is the index of its invocation. */
  readonly request?: { readonly operation: number; readonly f: string; readonly value: Json };
  /** The calls for that request around the fault. Without one, the last calls of its targets. */
  readonly calls?: readonly CallSite[];
}

/** A request, response or file operation of a simulated program, and the code that made it. */
export interface CallSite {
  readonly time: number;
  readonly node: string;
  readonly name: string;
  /** Innermost first, relative to the config's directory. Empty if the caller is unknown. */
  readonly stack: readonly SourceLine[];
}

/** How many futures of a moment fail with the same kind of violation. */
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
  readonly what: FaultCause | RedundantFault | MessageCause | ChanceCause | Undecided;
}

/** A necessary fault: without it, fewer branches fail, and the run does not show the violation. */
interface FaultCause {
  readonly kind: 'fault';
  readonly id: string;
}

/** The curve rises at this fault, but the run shows the violation without it too. */
interface RedundantFault {
  readonly kind: 'redundant-fault';
  readonly id: string;
}

/** A single message that was sent then. */
export interface MessageCause {
  readonly kind: 'message';
  readonly type: string;
  readonly src: string;
  readonly dest: string;
  /** What would have averted the failure. */
  readonly unless: 'lost' | 'delivered';
  /** Set if it arrived late, or a second time. */
  readonly arrival?: { readonly kind: 'late' | 'duplicated'; readonly time: number };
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
