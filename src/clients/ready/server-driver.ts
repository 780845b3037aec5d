// The part of a server's support that connects to it. It needs only addresses, a login and TLS.

import { assert } from '../../base/errors.ts';
import type { JsonObject } from '../../base/json.ts';
import type {
  ClientDefinition,
  ClientLinks,
  HookLinks,
  MaintenanceDefinition,
  MaintenanceHook,
  MembershipDefinition,
  OutageHook,
  StatusAnswer,
  StatusHook,
  WorkloadName,
} from '../../config/definition.ts';
import type { AccessProblem } from '../tls/access-problem.ts';
import type { ServerFacts } from './server-facts.ts';

/** Each function finds the client's settings in `options`, and its TLS options in `tls(node)`. */
export interface ServerDriver<W extends WorkloadName = never> {
  /** Creates one client. It must never send a write twice. */
  readonly client: (links: ClientLinks) => ClientDefinition<W> | Promise<ClientDefinition<W>>;
  readonly status: StatusHook;
  /** Tests the login before the first operation, and resolves to the status. Default: `status`. */
  readonly logIn?: StatusHook;
  /** Returns what the cluster still lacks at its start, such as "no member is primary", or null. */
  readonly whyNotReady?: (
    statuses: readonly (StatusAnswer | null)[],
    options: JsonObject,
  ) => string | null;
  /** Creates Ordeal's own tables or streams, and nothing else. It is called again if it throws. */
  readonly prepare?: (cluster: HookLinks, signal: AbortSignal) => Promise<void>;
  readonly clock?: (node: HookLinks, signal: AbortSignal) => Promise<number>;
  /** Recognises a refused login or a missing right. Ordeal recognises certificate errors itself. */
  readonly accessProblem?: (error: unknown) => AccessProblem | null;
  /** Whether an error of `status` means that the node is up, but does not report its role. */
  readonly withholdsRole?: (error: unknown) => boolean;
  /** One function for each command in the facts. They use the protocol, not the node's shell. */
  readonly maintenance?: Readonly<Record<string, MaintenanceHook>>;
  /** See `changesMembers` in the facts. It must have all four functions. */
  readonly membership?: Pick<MembershipDefinition, 'members' | 'add' | 'promote' | 'remove'>;
  /** The operator's step after a lost quorum. See `needsOperator` in the facts. */
  readonly afterOutage?: OutageHook;
  /**
   * Reads the settings before the first fault. For each id of advice in the facts, it resolves to
   * whether that advice applies, or to the value to show in its text.
   */
  readonly advice?: (
    cluster: HookLinks,
    signal: AbortSignal,
  ) => Promise<Readonly<Record<string, string | boolean>>>;
}

/** A server of your own, for `readyClient`. */
export interface Server {
  readonly facts: ServerFacts;
  readonly driver: ServerDriver;
}

/** The `maintenance` of a system that starts this server itself. */
export function maintenanceCommands({ facts, driver }: Server): readonly MaintenanceDefinition[] {
  return Object.entries(facts.client?.maintenance ?? {}).map(([name, { workloads }]) => {
    const run = driver.maintenance?.[name];
    assert(run !== undefined, `the driver of ${facts.name} has the command ${name}`);
    return { name, run, ...(workloads && { workloads }) };
  });
}
