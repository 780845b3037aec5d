// A client's connection to a node of a process cluster: messages go through the cluster's router.

import type { Body, Message, NodeId } from '../../node/types.ts';
import type { Reply } from '../abilities/messages.ts';
import type { TraceableConnection } from '../links/client-links.ts';
import type { PendingRequests } from '../links/pending-requests.ts';
import type { TracedMessage } from '../observation/message-trace.ts';

interface ConnectionParts {
  readonly pending: PendingRequests;
  readonly send: (message: Message, traced: TracedMessage | undefined) => void;
  readonly onClose: () => void;
}

export class ProcessConnection implements TraceableConnection {
  readonly node: NodeId;
  readonly #client: string;
  readonly #parts: ConnectionParts;
  #lost: string | null = null;

  constructor(client: string, node: NodeId, parts: ConnectionParts) {
    this.node = node;
    this.#client = client;
    this.#parts = parts;
  }

  async request(body: Body, timeoutMs: number, traced?: TracedMessage): Promise<Reply> {
    if (this.#lost !== null) {
      traced?.lost('down');
      return { kind: 'not-sent', reason: this.#lost };
    }
    return this.#parts.pending.request(body, timeoutMs, (sent) =>
      this.#parts.send({ src: this.#client, dest: this.node, body: sent }, traced),
    );
  }

  /** Whether somebody waited for it. */
  accept(body: Body): boolean {
    return this.#parts.pending.accept(body);
  }

  /** The node is gone: like a reset of a TCP connection. */
  lose(reason: string): void {
    if (this.#lost !== null) return;
    this.#lost = reason;
    this.#parts.onClose();
    this.#parts.pending.fail(reason);
  }

  close(): void {
    this.lose('the connection is closed');
  }
}
