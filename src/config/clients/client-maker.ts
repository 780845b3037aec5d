// What a system's definition can have in the place of a function that makes clients.

import type { Workload } from '../../../workloads/workload.ts';
import type { ClientLinks, HookLinks, StatusAnswer } from '../definition.ts';

/**
 * What makes clients, and what is known of it beforehand: what `httpClient`, `processClient` and
 * `readyClient` give.
 */
export interface ClientMaker {
  // biome-ignore lint/suspicious/noExplicitAny: it fits whatever workloads a definition names.
  (links: ClientLinks): any;
  /** What it can serve; any workload where it is absent. */
  readonly workloads?: readonly string[];
  /** npm packages that it needs. */
  readonly packages?: readonly string[];
  /** Why it cannot serve a workload; null where it can. */
  readonly check?: (workload: Workload) => ClientProblem | null;
  /** Done once for a cluster, after the `setup` of the system itself. */
  readonly setup?: (cluster: HookLinks, signal: AbortSignal) => Promise<void>;
  /** How nodes are, where it knows that too: for `status` and `roles` of a system. */
  readonly status?: (node: HookLinks, signal: AbortSignal) => Promise<StatusAnswer | null>;
  readonly roles?: readonly string[];
  /** For `clock` of a system that has none of its own. */
  readonly clock?: (node: HookLinks, signal: AbortSignal) => Promise<number>;
}

/** A mistake in how a client is described. */
export interface ClientProblem {
  /** A word that is written where the mistake is. */
  readonly field: string;
  readonly message: string;
  /** What would be right. */
  readonly hint: string;
}
