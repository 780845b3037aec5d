// All that a node program may see of the world. A program over these types, and nothing else, runs
// unchanged in a container, as a local process and inside the simulator.

import type { Json, JsonObject } from '../base/json.ts';
import type { Random } from '../base/random.ts';

/** `n1`, `n2` … as in Maelstrom. Clients are `c1`, `c2` … */
export type NodeId = string;

/**
 * A message body, in Maelstrom's shape. A request carries `msg_id`; its reply carries
 * `in_reply_to`. An error reply is `{type: 'error', code, text}` with Maelstrom's codes (see
 * errors.ts).
 */
export type Body = JsonObject & {
  readonly type: string;
  readonly msg_id?: number;
  readonly in_reply_to?: number;
};

/** One network message: `{src, dest, body}`. A type alias, so that it can be nested in a body. */
export type Message = {
  readonly src: string;
  readonly dest: string;
  readonly body: Body;
};

/** A pending timer. */
export interface Timer {
  /** Prevents the callback from running. Has no effect if it was cancelled or has already run. */
  cancel(): void;
}

/** A node's own clocks and timers. */
export interface NodeClock {
  /**
   * The node's wall clock, in milliseconds since the Unix epoch. Clock faults can make it jump,
   * drift or go backwards.
   */
  wall(): number;
  /** Milliseconds since the node started. Never skewed, never goes backwards. */
  monotonic(): number;
  /**
   * Runs `callback` once, `delayMs` monotonic milliseconds from now. A paused node fires its timers
   * late.
   */
  setTimer(delayMs: number, callback: () => void): Timer;
}

/** A string that is computed on demand. It must be the same every time. */
export interface LazyText {
  text(): string;
}

/**
 * Durable storage of named text files. Reads see all earlier writes. A crash may lose unsynced
 * writes: any prefix of appended text may survive (a torn write), and a replaced file has either
 * its complete old content or its complete new content.
 */
export interface Storage {
  /** Returns a file's content, or null if it does not exist. */
  read(name: string): string | null;
  /** Appends text to a file, creating the file if necessary. */
  append(name: string, text: string): void;
  /** Atomically replaces the file's content with `text`. */
  replace(name: string, text: string): void;
  /**
   * Variants of `append` and `replace` for text that is expensive to compute. Available on
   * simulated storage, which does not need the text until the file is read.
   */
  readonly lazily?: {
    append(name: string, part: LazyText): void;
    replace(name: string, part: LazyText): void;
    /**
     * Returns the file's parts as they were written. Returns null if the file is torn, corrupted or
     * missing; use `read` in that case.
     */
    parts(name: string): readonly LazyText[] | null;
  };
  /** Removes a file, if it exists. */
  remove(name: string): void;
  /**
   * Resolves once all earlier writes are durable. Rejects with a `StorageError` if the disk is full
   * or failing; the state of those writes is then unknown.
   */
  sync(): Promise<void>;
}

/**
 * Records a node's metrics. Use Prometheus naming conventions, such as `requests_total`,
 * `queue_length` and `request_seconds`.
 */
export interface Metrics {
  /** Increments a counter. `by` defaults to 1. */
  count(name: string, by?: number): void;
  /** Sets a gauge. */
  set(name: string, value: number): void;
  /** Records a value in a histogram, which keeps a count, buckets and a sum. */
  observe(name: string, value: number): void;
}

/** What was counted and measured, by name. */
export type MetricValues = { readonly [name: string]: number };

/** The environment passed to a node program. */
export interface NodeEnv {
  readonly id: NodeId;
  /** Every other node of the initial cluster. */
  readonly peers: readonly NodeId[];
  /** Only on a node that a membership change adds: the members at that time, without itself. */
  readonly joining?: readonly NodeId[] | undefined;
  /** The version that this incarnation runs. Without an upgrade it is absent, meaning the first. */
  readonly version?: string | undefined;
  /** The planted bugs that are enabled for this run. */
  readonly bugs: ReadonlySet<string>;
  /** The values of the system's options in this run. */
  readonly options: JsonObject;
  readonly clock: NodeClock;
  readonly random: Random;
  readonly storage: Storage;
  readonly metrics: Metrics;
  /** Sends to a node or to a client. The message may be lost, delayed, duplicated and reordered. */
  send(dest: string, body: Body): void;
  /** Writes a timestamped line to the node's log. */
  log(event: string, fields?: Readonly<Record<string, Json>>): void;
}

/**
 * A node program. Calls into it never overlap, but the host does not wait for a returned promise to
 * settle before it makes the next call.
 */
export interface NodeProgram {
  /** Called once, with the storage left by the node's previous incarnation. */
  start(): void | Promise<void>;
  /** Handles a message from a node or a client. An exception crashes the node. */
  receive(message: Message): void;
  /**
   * Returns references to the program's state, for invariants to read. The simulator calls it once,
   * after `start()`. Without it, invariants cannot access the state.
   */
  inspect?(): unknown;
}

/** Creates a node's program. It must have no side effects before `start()`. */
export type CreateProgram = (env: NodeEnv) => NodeProgram;
