// The ability to observe and delay the functions of an unmodified server.

import type { NodeId } from '../../node/types.ts';

export interface Functions {
  /**
   * Replaces the node's breakpoints, and sets again those that were reached. The rule also applies to
   * the processes that the node starts later. Null releases all threads, and ends the tracing.
   */
  setTrace(node: NodeId, rule: TraceRule | null): Promise<void>;
  /** Describes the tracing since the node's last rule other than null. */
  traceStatus(node: NodeId): Promise<TraceStatus>;
  /** Reports each hit as its hold begins. All hits of a rule arrive before the next `setTrace` resolves. */
  watchHits(listener: (node: NodeId, hit: FunctionHit) => void, signal: AbortSignal): void;
}

/** Each breakpoint stops only the first thread that reaches it, unless its delay repeats. */
export type TraceRule =
  /** Reports the entry of each of the program's own functions, and holds no thread. */
  | { readonly type: 'observe' }
  /** Holds a thread at the entry of each function, and before each of its calls and locks. */
  | { readonly type: 'delay'; readonly functions: readonly DelayedFunction[] };

export interface DelayedFunction {
  /** The full name, or an ending of it such as `applySnapshot`. */
  readonly name: string;
  /** For each hold. */
  readonly delayMs: number;
  /** Sets each breakpoint again after its hold, for a shorter one each time. */
  readonly repeat?: boolean;
}

export interface FunctionHit {
  /** The full name, without parameters. It is the same in every build of the program. */
  readonly name: string;
  /** The breakpoint's distance from the entry, in bytes. */
  readonly offset: number;
  /** How many breakpoints a delay sets in this function. */
  readonly sites: number;
  readonly heldMs: number;
}

export interface TraceStatus {
  /** How many functions had breakpoints. */
  readonly functions: number;
  /** The names of the rule that the program does not have. */
  readonly unknown: readonly string[];
  /** Why the server, or a part of it, is not traced, with the remedy. */
  readonly limit?: string;
  /** Set if the tracer failed, so that Ordeal may have caused a crash. */
  readonly failure?: string;
}
