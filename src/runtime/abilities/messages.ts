// The ability to send requests to nodes that use the Maelstrom message protocol.

import type { Body, NodeId } from '../../node/types.ts';
import type { ForgetClients } from './forget-clients.ts';

export interface Messages {
  /**
   * Opens a client's connection; `client` is `c<process>`. Rejects when the node cannot be reached.
   */
  connect(client: string, node: NodeId): Promise<Connection>;
  /** What nodes said against the protocol that they speak; absent: nothing. */
  misspoken?(): readonly Misspoken[];
  /** The messages so far; present for Maelstrom programs only. */
  counts?(): MessageCounts;
  readonly forgetClients?: ForgetClients;
}

export interface MessageCounts {
  /** From or to a client, including `init` and `topology`. */
  readonly clients: MessageCount;
  /** Between nodes, and between nodes and services. */
  readonly servers: MessageCount;
}

export interface MessageCount {
  readonly sent: number;
  readonly received: number;
}

/** One client's connection to one node. */
export interface Connection {
  readonly node: NodeId;
  /**
   * Sends a body (its `msg_id` is set here) and waits for the reply, for at most `timeoutMs`. Never
   * rejects.
   */
  request(body: Body, timeoutMs: number): Promise<Reply>;
  /** Outstanding requests come back as `no-reply`. Closing twice does nothing. */
  close(): void;
}

/** What became of a request to a node. */
export type Reply =
  /** The node answered; the body may be an error. */
  | { readonly kind: 'reply'; readonly body: Body }
  /** The request certainly did not reach the node: `fail`. */
  | { readonly kind: 'not-sent'; readonly reason: string }
  /** It may have reached the node: `info`. */
  | { readonly kind: 'no-reply'; readonly reason: string };

/** Something that a node said against its protocol. */
export interface Misspoken {
  /** A sentence with the message, and what is right. */
  readonly text: string;
  /** Whoever it was for takes no notice: a run can show something in spite of it. */
  readonly isHarmless: boolean;
}
