// Connects the pipes of nodes and the connections of clients to the router. On the way it checks
// each line that a node writes, and traces each message.

import type { Clock } from '../../base/clock.ts';
import type { Message, NodeId } from '../../node/types.ts';
import type { Misspoken } from '../abilities/messages.ts';
import { ClientLinks } from '../links/client-links.ts';
import { type MessageIds, PendingRequests } from '../links/pending-requests.ts';
import type { MessageTrace, TracedMessage } from '../observation/message-trace.ts';
import type { NodeEvents } from '../observation/node-events.ts';
import { HARNESS } from '../stdio/message-counter.ts';
import { StartHold } from '../stdio/start-hold.ts';
import type { Child } from './child.ts';
import { ProcessConnection } from './connection.ts';
import { LineChecker } from './line-checker.ts';
import type { NodeHost } from './node-host.ts';
import type { PipedNode } from './piped-node.ts';
import { NOBODY_THERE, type Router } from './router.ts';

export interface SwitchboardParts {
  readonly nodes: ReadonlyMap<NodeId, PipedNode>;
  readonly clock: Clock;
  readonly router: Router;
  readonly host: NodeHost;
  readonly events: NodeEvents;
  /** Null where messages are not recorded; then nothing is made for it. */
  readonly trace: MessageTrace | null;
  /** Null where no fault will hit the connections of clients. */
  readonly clients: ClientLinks | null;
}

export class Switchboard {
  readonly #parts: SwitchboardParts;
  readonly #messageIds: MessageIds = { next: 1 };
  readonly #lines: LineChecker;
  readonly #startHolds = new Map<NodeId, StartHold>();

  constructor(parts: SwitchboardParts) {
    this.#parts = parts;
    this.#lines = new LineChecker(parts.host);
  }

  get misspoken(): readonly Misspoken[] {
    return this.#lines.violations;
  }

  /** Opens a client's connection to a node, and closes its previous one. */
  open(client: string, { id, connections }: PipedNode): ProcessConnection {
    const { nodes, clock, router, host } = this.#parts;
    connections.get(client)?.close();
    const connection = new ProcessConnection(client, id, {
      pending: new PendingRequests(clock, this.#messageIds),
      send: (message, traced) =>
        router.route(JSON.stringify(message), message, {
          traced: traced ?? this.#traceOf(message),
        }),
      onClose: () => {
        connections.delete(client);
        if (![...nodes.values()].some((node) => node.connections.has(client)))
          router.detach(client);
      },
    });
    connections.set(client, connection);
    // A client's replies come from all the nodes it talks to; each goes to the connection with that
    // node.
    router.attach(client, (line, message) => {
      const body = host.replyIn(message, line);
      const accepts = (node: PipedNode | undefined): boolean =>
        node?.connections.get(client)?.accept(body) === true;
      // Most often the node that was asked; it may have passed the request on.
      const isAwaited = accepts(nodes.get(message.src)) || [...nodes.values()].some(accepts);
      return isAwaited ? null : NOBODY_THERE;
    });
    return connection;
  }

  /**
   * Delivers a node's messages to its new process. Requests of clients are held until the returned
   * function is called, because the node must receive `init` first. If the host asks for it,
   * messages of other nodes are held until the node writes its first message.
   */
  attach(id: NodeId, child: Child): () => void {
    const { nodes, clock, router, host } = this.#parts;
    const hold = host.needsStartHold === true ? new StartHold(clock) : null;
    if (hold !== null) this.#startHolds.set(id, hold);
    const early: (() => void)[] = [];
    let isOpen = false;
    router.attach(id, (line, message) => {
      const send = () => child.send(host.lineFor(message, line));
      if (nodes.has(message.src) && hold?.keep(send)) return null;
      if (isOpen || !ClientLinks.isClient(message.src)) return send();
      early.push(send);
      return null;
    });
    return () => {
      hold?.release();
      for (const send of early.splice(0)) send();
      isOpen = true;
    };
  }

  /** Handles one line of a node's stdout. */
  receive(node: PipedNode, line: string): void {
    const { router, host, events } = this.#parts;
    const message = this.#lines.check(node.id, line, node.log);
    if (message === null) return;
    this.#startHolds.get(node.id)?.release();
    if (events.isWatched) events.happened(node.id, 'sends', message.body.type);
    const traced = this.#traceOf(message);
    router.route(line, message, { traced, from: node.id, latencyMs: host.latencyMs(message) });
  }

  /** Undefined where a message is not followed, or not from here on. */
  #traceOf({ src, dest, ...rest }: Message): TracedMessage | undefined {
    const { trace, clients } = this.#parts;
    if (trace === null || src === HARNESS || dest === HARNESS) return undefined;
    if (clients !== null && ClientLinks.isClient(dest)) return undefined;
    return trace.sent({ src, dest, ...rest });
  }
}
