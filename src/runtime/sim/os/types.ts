// The contract between a simulated machine and the processes that run on it.

import type { ClockTimer } from '../../../base/clock.ts';
import type { JsonObject } from '../../../base/json.ts';
import type { Random } from '../../../base/random.ts';
import type { NodeId } from '../../../node/types.ts';
import type { ServerProcess } from '../../implementation.ts';
import type { ProcessFiles } from '../files/types.ts';
import type { Action } from '../flood-guard.ts';
import type { TcpStack } from '../tcp/types.ts';

/** What one incarnation of a process gets from the simulation. */
export interface ProcessContext {
  readonly node: NodeId;
  readonly hostname: string;
  /** Differs for each incarnation. Its streams change at a branch of the run. */
  readonly random: Random;
  readonly tcp: TcpStack;
  readonly files: ProcessFiles;
  /** Virtual nanoseconds since the start of the run. */
  now(): number;
  /** The node's wall clock, in milliseconds since the Unix epoch. */
  wallMs(): number;
  /** Schedules an event. It also happens while the process is paused, but not after its end. */
  after(delayNs: number, callback: () => void): ClockTimer;
  /** See `Scheduler.waitFor`. Neither function is called after the end of the process. */
  waitFor<T>(work: () => Promise<T>, done: (result: T) => void): void;
  /** See `Scheduler.hold`. */
  hold<T>(work: Promise<T>, done: (result: T) => void): void;
  output(stream: OutputStream, text: string): void;
  refused(refusal: Refusal): void;
  /** The process ended by itself, for example with `exit code 1`. The caller then calls `kill`. */
  exited(reason: string): void;
  /** The process cannot continue, for example in an endless loop. The run ends as `unknown`. */
  stuck(reason: string): void;
  /** Counts an action, and calls `stuck` if the process floods the simulation. */
  count(action: Action): void;
}

/** Something that a program tried, and that cannot be simulated. */
export interface Refusal {
  /** A noun phrase, such as `child_process.spawn` or `the outside address 192.0.2.1:443`. */
  readonly what: string;
  /** True for a native add-on: packages often try one, and fall back to JavaScript. */
  readonly isOptional?: boolean;
  /** The code that tried it, such as `the package got` or `server.js`. */
  readonly requester?: string | undefined;
}

export interface SimProcess {
  /** The process queues its events until `resume`. Both are idempotent. */
  pause(): void;
  resume(): void;
  /** Delivers a signal such as `SIGTERM`. */
  signal(name: string): void;
  /** Ends the process, without calling `exited`. The caller closes its sockets and files. */
  kill(): void;
}

/** Runs one kind of server in the simulator. */
export interface ProcessDriver {
  /** Whether the process keeps its data on the simulated disk, where storage faults reach it. */
  readonly usesFiles: boolean;
  /** Does the slow work that `matches` depends on, such as building an image. */
  prepare?(process: ServerProcess): Promise<void>;
  matches(process: ServerProcess): boolean;
  /**
   * Called once for each process of each node, before virtual time starts. Rejects with an
   * `OrdealError` if the process cannot run on this machine.
   */
  open(process: ServerProcess, node: NodeId): Promise<Launcher>;
}

/** Starts the incarnations of one process of one node. */
export interface Launcher {
  /** Stored with the run, and compared by a replay: versions and hashes, but no secrets. */
  identify(process: ServerProcess): JsonObject;
  /** The number of programs that the process runs in sequence, as in `a && b`. Default: 1. */
  steps?(process: ServerProcess): number;
  /** The `STOPSIGNAL` of the process's image. */
  stopSignal?(process: ServerProcess): string | undefined;
  /** Calls nothing in `context` that reports an end before it has returned. */
  start(process: ServerProcess, context: ProcessContext, step?: number): SimProcess;
  /** Removes everything that it created on this machine. */
  close(): Promise<void>;
}

/** `assertions` is the file of the Antithesis SDK, which is not on the simulated disk. */
export type OutputStream = 'stdout' | 'stderr' | 'assertions';
