// The services that the replaced bindings use inside a worker, in place of libuv.

import type { OutputStream } from '../../os/types.ts';
import type { Account } from '../accounts.ts';
import type { DeviceName } from '../types.ts';

export interface Kernel {
  readonly hostname: string;
  readonly ip: string;
  /** The user that started the process. */
  readonly account: Account;
  /** The host's monotonic clock at the start of the process. */
  readonly startNs: number;
  /** The program's working directory. */
  cwd(): string;
  /**
   * Virtual milliseconds since the process started. Each read returns a larger value, and a loop
   * that spins on it advances time.
   */
  monotonicMs(): number;
  /** The node's wall clock, in milliseconds since the Unix epoch. */
  wallMs(): number;
  /** A seeded stream of unsigned 32-bit integers for one purpose. */
  random(purpose: string): () => number;
  /**
   * Runs a callback from the event loop, in the current async context, and keeps the process alive
   * until then. A delay of 0 takes no virtual time.
   */
  later(delayNs: number, callback: () => void): void;
  /** Sets whether a handle keeps the process alive. */
  keepAlive(handle: object, isOn: boolean): void;
  /** Records a `Refusal`, and returns the error to give to the program. */
  refuse(what: string, isOptional?: boolean): Error;
  output(stream: OutputStream, bytes: Uint8Array): void;
  /** Connects to the simulator's half of a device. `onEvent` is called from the event loop. */
  device<Settings, Command, Event>(
    name: DeviceName,
    onEvent: (event: Event) => void,
  ): DevicePort<Settings, Command>;
}

export interface DevicePort<Settings, Command> {
  readonly settings: Settings;
  /** Queues a command, in order with all others. Its bytes must be a copy. */
  send(command: Command): void;
  /** Blocks the process until the reply. Virtual time may pass, and other nodes run meanwhile. */
  call<Reply>(command: Command): Reply;
}
