// Keeps the relays and the clients' forwarders listening on exactly the ports on which the servers
// behind them listen. So any port is relayed without being declared, and a closed port refuses.

import type { NodeId } from '../../node/types.ts';
import type { ClientForwards } from './client-forwards.ts';
import type { LinkPeer } from './links.ts';
import type { NetworkEnd } from './network-end.ts';

export class PortMirror {
  readonly #forwards: ClientForwards | null;
  readonly #ends = new Map<NodeId, NetworkEnd>();
  readonly #listening = new Map<NodeId, readonly number[]>();
  readonly #refreshers = new Map<NodeId, () => Promise<void>>();
  #mirroring: Promise<unknown> = Promise.resolve();
  #failure: { readonly error: unknown } | null = null;

  constructor(forwards: ClientForwards | null) {
    this.#forwards = forwards;
  }

  get listening(): ReadonlyMap<NodeId, readonly number[]> {
    return this.#listening;
  }

  /** To be called before the node starts. */
  async add(peer: LinkPeer, end: NetworkEnd): Promise<void> {
    this.#ends.set(peer.id, end);
    await end.packets.route(this.#listening);
    // The one port of a bundled program is known.
    if (peer.port !== null || (!end.packets.hasRelay && this.#forwards === null)) return;
    const report = (ports: readonly number[]): void => this.#changed(peer.id, ports);
    const refresh = async (): Promise<void> => {
      await end.agent.watchPorts(report);
      await this.#mirroring;
    };
    this.#forwards?.follow(peer.id, { refresh, portBehind: (way) => end.portBehind(way) });
    this.#refreshers.set(peer.id, refresh);
    await refresh();
  }

  /** Resolves when the current ports of these nodes are mirrored. */
  async refresh(nodes: Iterable<NodeId> = this.#refreshers.keys()): Promise<void> {
    await Promise.all([...nodes].map((id) => this.#refreshers.get(id)?.()));
    this.check();
  }

  /** Follows a node to its new address. */
  async move(peer: LinkPeer): Promise<void> {
    for (const { packets } of this.#ends.values()) packets.movePeer(peer);
    this.#changed(peer.id, this.#listening.get(peer.id) ?? []);
    await this.#mirroring;
  }

  /** Throws if a change could not be mirrored, because callers may have been refused since. */
  check(): void {
    if (this.#failure !== null) throw this.#failure.error;
  }

  #changed(node: NodeId, ports: readonly number[]): void {
    this.#listening.set(node, ports);
    const others = [...this.#ends].filter(([id]) => id !== node);
    this.#mirroring = Promise.all([
      this.#mirroring,
      this.#forwards?.setListening(node, ports),
      ...others.map(([, { packets }]) => packets.route(this.#listening)),
    ]).then(
      () => undefined,
      (error: unknown) => {
        this.#failure ??= { error };
      },
    );
  }
}
