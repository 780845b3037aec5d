// How a node is reached by those who are no clients.

import type { Clock } from '../base/clock.ts';
import type { OrdealError } from '../base/errors.ts';
import type { JsonObject } from '../base/json.ts';
import type { Secrets } from '../base/secrets/secrets.ts';
import type { NodeId } from '../node/types.ts';
import type { SecretKey } from '../runtime/attachment.ts';
import type { StartOverride } from '../runtime/implementation.ts';
import type { Address, Connection } from '../runtime/types.ts';

/** A call of one of these functions of `OutageLinks`. */
export interface NodeOperation {
  readonly type: 'stop' | 'restart' | 'runToExit';
  readonly node: NodeId;
  readonly changes?: StartOverride | undefined;
}

/**
 * The way to one node for whoever asks it how it is; unlike a client's, no fault disturbs it. The
 * other nodes can be reached too.
 */
export interface NodeAccess {
  readonly node: NodeId;
  /** The current nodes, including those that are joining or leaving. */
  readonly nodes: readonly NodeId[];
  /** Also the spare and removed nodes, which have addresses too. Default: `nodes`. */
  readonly allNodes?: readonly NodeId[];
  readonly clock: Clock;
  readonly options: JsonObject;
  /** The node's latest line for each of the system's `rolePatterns`; see `RoleLines.of`. */
  readonly roleLines?: readonly string[] | undefined;
  /** The secrets of the run. */
  readonly secrets?: Secrets | undefined;
  /** With pods: a value of a Secret in their namespace. */
  readonly podSecret?: ((key: SecretKey) => string) | undefined;
  /** Until its result is called, these services work for a setup step or a login. */
  readonly beginPreparation?: ((services: readonly NodeId[]) => () => void) | undefined;
  /** Ends the run, because a hook has a mistake. */
  readonly giveUp?: ((error: OrdealError) => void) | undefined;
  /** Reports a refused login. The run fails with it, unless a later call with null withdraws it. */
  readonly noteRefusal?: ((id: string, error: OrdealError | null) => void) | undefined;
  /** Reports why the setup has to try again, or why a status is null, for a user who waits. */
  readonly noteObstacle?: ((text: string) => void) | undefined;
  /** Only for `afterOutage`. For `runToExit`, it resolves to the end of the node's log. */
  readonly operate?: (operation: NodeOperation, signal: AbortSignal) => Promise<string>;
  /** Set if the hook runs in a simulated process. */
  readonly isSimulated?: true;
  /** Adds a warning to the run, once for each text. */
  readonly warn?:
    | ((warning: {
        readonly code: 'tls-unverified' | 'not-redacted';
        readonly text: string;
      }) => void)
    | undefined;
  /** Where nodes speak in messages: one connection for as long as the node answers. */
  connect(node?: NodeId): Promise<Connection>;
  /** Where nodes have ports of their own. */
  endpoint(port: string, node?: NodeId): Promise<Address>;
  /** The address at which other nodes reach a node; for a hosted node, its name. */
  host(node: NodeId): string;
  /** Whether the node accepts connections on a port; see `Servers.isListening`. */
  isListening(port: string, timeoutMs: number): Promise<boolean>;
  /** Runs a command where the node runs; see `Servers.execute`. */
  execute(
    argv: readonly string[],
    signal: AbortSignal,
    node?: NodeId,
    onStderr?: (text: string) => void,
  ): Promise<string>;
  /** Ends one process of the node, or starts it again; see `Servers.setProcess`. */
  setProcess(name: string, isUp: boolean): Promise<void>;
}
