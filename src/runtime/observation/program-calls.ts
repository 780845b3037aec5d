// The calls that simulated programs make, each with the user's code that made it.

import type { NodeId } from '../../node/types.ts';

export interface SourceLine {
  readonly file: string;
  readonly line: number;
}

/** A request, a response, or a change to a file. */
export interface ProgramCall {
  readonly kind: 'request' | 'response' | 'file';
  /** Nanoseconds since the start of the run. */
  readonly time: number;
  readonly node: NodeId;
  /** Without values: `INSERT INTO orders`, `response 200`, `rename state.tmp`. */
  readonly name: string;
  /** See `CallRequest.shape`. */
  readonly shape?: string;
  /** Innermost first, with absolute paths. Empty if the caller is not known for certain. */
  readonly stack: readonly SourceLine[];
  /** The directory in which the program started. */
  readonly directory: string;
  /** The possible request ids in its data, and in the HTTP request that the node was serving. */
  readonly ids: readonly string[];
  readonly servedIds: readonly string[];
}

export type RecordCall = (call: ProgramCall) => void;
