// A TCP connection: two sockets, the links between them, and the faults that affect both ends.

import { type CallLink, CallTap } from '../../calls/call-tap.ts';
import { type End, ExchangeTap } from '../../links/exchange-tap.ts';
import type { LinkExchanges } from '../../links/link-exchanges.ts';
import { createVirtualClock } from '../scheduler.ts';
import type { World } from '../world.ts';
import { type Side, SimSocket, type SocketPair } from './socket.ts';

export class TcpConnection implements SocketPair {
  readonly caller: SimSocket;
  readonly callee: SimSocket;
  readonly tap: ExchangeTap;
  isSevered = false;
  readonly exchanges: LinkExchanges;
  readonly #callTap: CallTap | undefined;
  readonly #sides: Readonly<Record<End, Side>>;

  constructor(
    world: World,
    sides: Readonly<Record<End, Side>>,
    exchanges: LinkExchanges,
    link?: CallLink,
  ) {
    this.#sides = sides;
    this.exchanges = exchanges;
    this.caller = new SimSocket(world, this, 'caller', sides.caller);
    this.callee = new SimSocket(world, this, 'callee', sides.callee);
    const clock = createVirtualClock(world.scheduler);
    this.#callTap = link && new CallTap({ clock, link, ...this.callee.tappedEnds() });
    this.tap = new ExchangeTap({
      clock,
      calls: this.#callTap,
      exchanges,
      toCaller: { write: (bytes) => this.callee.send(bytes), end: () => this.callee.shutdown() },
      abort: () => this.abort(),
      hangUp: () => {
        for (const end of Object.values(this.callee.tappedEnds())) end.end();
      },
      sever: (gone) => {
        this.isSevered = true;
        this[gone].fail('ECONNRESET');
      },
    });
  }

  /** Resets both ends at once, as a firewall or a proxy can. */
  abort(): void {
    this.caller.fail('ECONNRESET');
    this.callee.fail('ECONNRESET');
  }

  stateChanged(): void {
    const isOpen = this.caller.isOpen || this.callee.isOpen;
    for (const { link } of Object.values(this.#sides)) {
      if (isOpen) link.connections.add(this);
      else link.connections.delete(this);
    }
    if (isOpen) this.tap.open();
    else this.tap.close();
    if (isOpen && this.callee.isOver) this.#callTap?.close();
  }
}
