// The public types of a stack: services that an ordinary test starts, uses and injects faults into.

/// <reference lib="esnext.disposable" preserve="true" />

import type { Fault } from '../../nemeses/fault-types.ts';
import type { Json } from '../base/json.ts';
import type { Address } from '../runtime/types.ts';

/** The settings of every stack. */
export interface StackSettings {
  /**
   * Costly mechanisms that must be set up at the start: `storage` for power, disk and kill-at-sync
   * faults, and `clock` for clock faults. List membership changes and upgrades themselves.
   */
  readonly prepare?: readonly ('storage' | 'clock' | Fault)[];
  /** Default: `auto`. */
  readonly runtime?: 'auto' | 'docker' | 'process';
  /** Seeds the random choices of faults. Default: a random seed. */
  readonly seed?: number;
}

/** Running services. A service with replicas has the names `app-1`, `app-2` and so on. */
export interface Stack extends AsyncDisposable {
  readonly services: readonly string[];
  /**
   * Where the test reaches a service, also after a kill or recreation. `port` is the number or name
   * of a port inside the container; by default the first.
   */
  address(service: string, port?: number | string): Address;
  /** The same as `http://host:port`. */
  url(service: string, port?: number | string): string;
  /** Runs a command in a service, and resolves with any exit code. A string runs in `sh -c`. */
  exec(service: string, command: string | readonly string[]): Promise<ExecResult>;
  /** The service's stdout and stderr so far, including that of earlier incarnations. */
  logs(service: string): Promise<string>;
  /** Resolves when the fault is in effect. Rejects if it is invalid or cannot be injected. */
  inject(fault: Fault): Promise<ActiveFault>;
  /**
   * Heals the remaining faults, and removes everything. It then rejects if there is a problem that
   * was not reported yet, such as a fault without effect. Later calls only wait for the first.
   */
  stop(): Promise<void>;
}

/** An injected fault. */
export interface ActiveFault extends AsyncDisposable {
  readonly id: string;
  /**
   * Ends the fault and, if it was the last, waits until all services are ready. Rejects if it had
   * no effect, or if the services do not recover. Later calls return the same result.
   */
  heal(): Promise<FaultEvidence>;
}

/** The measurements that show a fault's effect. */
export interface FaultEvidence {
  /** False only for a fault with `mayMiss`. */
  readonly effective: boolean;
  /** For example: `reply lost in 1 of 1 exchanges on clients → db`. */
  readonly summary: string;
  readonly mechanism: string;
  readonly measurements: Json;
}

/** The result of a command. */
export interface ExecResult {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  /** `stdout`, followed by `stderr`. */
  readonly output: string;
}
