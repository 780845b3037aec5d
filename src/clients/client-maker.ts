// What a system's definition can have in the place of a function that makes clients.

import type { Workload } from '../../workloads/workload.ts';
import { InputError } from '../base/errors.ts';
import type { ClientLinks, HookLinks, StatusAnswer } from '../config/definition.ts';
import type { UsedVariable } from '../config/variables.ts';
import type { CopyReads } from '../system/copies.ts';

/**
 * A client factory with metadata, as returned by `httpClient`, `processClient` and `readyClient`.
 */
export interface ClientMaker {
  // biome-ignore lint/suspicious/noExplicitAny: it fits whatever workloads a definition names.
  (links: ClientLinks): any;
  /** The supported workloads. Default: all. */
  readonly workloads?: readonly string[];
  /** npm packages that it needs. */
  readonly packages?: readonly string[];
  /** The environment variables that it uses. `folder` is the directory of the config. */
  readonly variables?: (folder: string) => readonly UsedVariable[];
  /** The external program that implements the client, if any. It cannot be simulated. */
  readonly program?: string | undefined;
  /** Whether it connects with TLS, which cannot be simulated. */
  readonly usesTls?: boolean;
  /** Returns the reason why a workload is not supported, or null if it is. */
  readonly check?: (workload: Workload) => ClientProblem | null;
  /** Returns a problem if the client uses an option that the system does not declare. */
  readonly checkOptions?: (declared: readonly string[]) => ClientProblem | null;
  /** Runs once per cluster, after the system's own `setup`. `servers` come from its `groups`. */
  readonly setup?: (
    cluster: HookLinks,
    signal: AbortSignal,
    servers?: readonly string[],
  ) => Promise<void>;
  /** The time that `setup` may take in addition to the usual limit. */
  readonly setupMs?: number;
  /** Queries a node's status. Provides the system's `status` and `roles`. */
  readonly status?: (node: HookLinks, signal: AbortSignal) => Promise<StatusAnswer | null>;
  /** The default of the system's `statusTimeoutMs`. */
  readonly statusTimeoutMs?: number;
  /** The default of the system's `copies`. */
  readonly copies?: CopyReads;
  readonly roles?: readonly string[];
  /** Used as the system's `clock` if the system does not define one. */
  readonly clock?: (node: HookLinks, signal: AbortSignal) => Promise<number>;
}

/** An error in a client's definition. */
export interface ClientProblem {
  /** Text that appears at the location of the error. */
  readonly field: string;
  readonly message: string;
  /** How to fix the error. */
  readonly hint: string;
}

/** A problem that shows only during a run. `openClient` adds its position in the config. */
export class ClientDefinitionError extends InputError {
  readonly field: string;

  constructor({ field, message, hint }: ClientProblem) {
    super({ message, hint });
    this.field = field;
  }
}
