// The messages between the simulator and a worker. They alternate strictly: the simulator sends a
// `Turn`, and nothing else runs until the worker has answered with a `Report`.

import type { MessagePort } from 'node:worker_threads';
import type { CountedScript } from '../../../base/block-counter.ts';
import type { OutputStream, Refusal } from '../os/types.ts';
import type { DeviceName, NodeCommand, ProcessIdentity } from './types.ts';

/** The indexes of `Link.shared`. */
export const SLOT = { owner: 0, hostThreadId: 1, nativeJobs: 2 } as const;
/** The values of the `owner` slot: the side that may run. */
export const OWNER = { simulator: 0, worker: 1 } as const;

export interface Link {
  readonly shared: Int32Array;
  readonly port: MessagePort;
}

export interface Boot {
  readonly command: NodeCommand;
  readonly identity: ProcessIdentity;
  /** Virtual nanoseconds from the start of the run to that of the process. */
  readonly startNs: number;
  readonly hostname: string;
  readonly ip: string;
  readonly seed: readonly [number, number, number];
  readonly settings: Readonly<Partial<Record<DeviceName, unknown>>>;
  readonly hasInput: boolean;
  readonly hasMessages: boolean;
  /** Adds the user's stack to the commands of the devices. */
  readonly recordsCalls?: boolean;
  /** The program is Ordeal's client process. */
  readonly isClient?: boolean;
  /** Runs the self-test's probe instead of the command. */
  readonly isSelfTest?: boolean;
  readonly inspectorPort: number | null;
  /** Records block coverage, and sends it in the reply to the closing turn. */
  readonly countsBlocks?: boolean;
}

export type EventSource = DeviceName | 'stdin' | 'message' | 'signal';
export type WorkerEvent = readonly [source: EventSource, event: unknown];

/** Tuples, because they are cheaper to clone than objects. */
export type Turn = readonly [
  sinceStartNs: number,
  wallMs: number,
  entropy: number,
  events: readonly WorkerEvent[],
  reply: unknown,
];

export type Command =
  | readonly [DeviceName, command: unknown]
  | readonly [OutputStream, text: string]
  | readonly ['message', message: unknown]
  | readonly ['refused', Refusal]
  | readonly ['blocks', scripts: readonly CountedScript[]]
  | readonly ['wasm', byteLength: number, module: object]
  | readonly ['signals', handled: readonly string[]];

/** Why the worker ends its turn. An event interrupts `idle`, but not `sleep` or `call`. */
export type Stop =
  | readonly ['idle' | 'sleep', untilNs: number]
  | readonly ['call', DeviceName, command: unknown]
  | readonly ['exited' | 'stuck' | 'broken', reason: string];

export type Report = readonly [commands: readonly Command[], stop: Stop];

/** Sent outside the lockstep, because it must not change the run. */
export type Notice = { readonly inspectorUrl: string };

/** A method of a worker's `process`: prepares an interruption, and returns whether program code runs. */
export const UNWIND_KEY = 'ordeal.unwind';
