// The ability to reach nodes that are ordinary servers, with ports and processes.

import type { NodeId } from '../../node/types.ts';
import type { SecretKey } from '../attachment.ts';
import type { ForgetClients } from './forget-clients.ts';

export interface Servers {
  /** The address at which other nodes reach a node. */
  host(node: NodeId): string;
  /**
   * Where this client reaches a port of a node, by the port's name, through all lives of the node.
   */
  endpoint(client: string, node: NodeId, port: string): Promise<Address>;
  /**
   * Whether the node itself accepts connections on a port. Connecting to its endpoint does not show
   * that: a proxy in between accepts them even if nothing listens behind it.
   */
  isListening(node: NodeId, port: string, timeoutMs: number): Promise<boolean>;
  /** For messages about a port on which the node does not listen. */
  ports(node: NodeId): Promise<NodePorts>;
  /** A value of `PodSelection.secrets`, as this cluster has it. The run conceals it. */
  secret?(key: SecretKey): string;
  /** Why a node is down, if something else than Ordeal starts it. A clause. */
  whyDown?(node: NodeId): string | undefined;
  /**
   * Runs a command where the first process of a node runs, and resolves to what it printed. Rejects
   * where it ends with another code than 0, and with the signal.
   */
  execute(
    node: NodeId,
    argv: readonly string[],
    signal: AbortSignal,
    onStderr?: (text: string) => void,
  ): Promise<string>;
  /**
   * Ends one process of a node at once, and keeps it down in the node's further lives too until it
   * is started again. For nodes of several processes.
   */
  setProcess(node: NodeId, name: string, isUp: boolean): Promise<void>;
  /**
   * Gives a node that is down a new address, to which its names then resolve. Its endpoints
   * stay valid. Needs the capability `change-address`.
   */
  relocate?(node: NodeId): Promise<void>;
  /**
   * For a node whose definition has no volume. False only if the runtime can see that its image has
   * none either, and that it has written no file that may hold data.
   */
  mayStoreData?(node: NodeId): Promise<boolean>;
  /** By client, `c3`, when its forwarders last had bytes from it: nanoseconds of the run. */
  readonly lastSent?: ReadonlyMap<string, number> | undefined;
  readonly forgetClients?: ForgetClients;
}

/** As the node sees them, without any forwarding. */
export interface NodePorts {
  /** By name. */
  readonly declared: Readonly<Record<string, number>>;
  /** Its TCP listeners, with `0.0.0.0` or `::` for all addresses. Absent if the runtime cannot see them. */
  readonly listening?: readonly Address[] | undefined;
}

/** A host and port that are reachable from this machine. */
export interface Address {
  readonly host: string;
  readonly port: number;
}
