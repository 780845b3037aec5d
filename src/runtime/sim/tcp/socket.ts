// One end of a TCP connection: the handshake, reassembly, acknowledgements, FIN and RST.

import { unreachable } from '../../../base/errors.ts';
import type { TappedEnd } from '../../calls/call-tap.ts';
import type { End, ExchangeTap } from '../../links/exchange-tap.ts';
import type { LinkExchanges } from '../../links/link-exchanges.ts';
import type { World } from '../world.ts';
import type { Host, HostSocket, Listener } from './host.ts';
import { Inbox } from './inbox.ts';
import { KeepAlive } from './keep-alive.ts';
import { HARNESS, isUnderTest } from './link-table.ts';
import type { Flow, PacketLink } from './packet-link.ts';
import { SegmentTrace } from './segment-trace.ts';
import { type Content, type Segment, Sender, sizeOf, WINDOW_BYTES } from './sender.ts';
import type { SocketAddress, SocketHandler, TcpOptions, TcpStack } from './types.ts';

const WINDOW_UPDATE_BYTES = WINDOW_BYTES / 4;

export interface Side {
  readonly host: Host;
  /** The link on which this side sends. */
  readonly link: PacketLink;
  readonly local: SocketAddress;
  readonly remote: SocketAddress;
}

export interface SocketPair extends Readonly<Record<End, SimSocket>> {
  /** Sees data at the callee, so that a reply always follows a request that was delivered. */
  readonly tap: ExchangeTap;
  /** A fault made the connection half-open: segments are acknowledged, and then discarded. */
  readonly isSevered: boolean;
  readonly exchanges: LinkExchanges;
  stateChanged(): void;
}

/** `finished`: closed in order; it still acknowledges. `gone`: its host answers with RST. */
type State = 'opening' | 'open' | 'finished' | 'gone';

export class SimSocket implements HostSocket {
  readonly local: SocketAddress;
  readonly remote: SocketAddress;
  readonly #world: World;
  readonly #pair: SocketPair;
  readonly #end: End;
  readonly #host: Host;
  readonly #link: PacketLink;
  readonly #flow: Flow = { lastArrival: 0 };
  readonly #sender: Sender;
  readonly #inbox: Inbox;
  readonly #keepAlive: KeepAlive;
  /** Segments that wait for an earlier one, by sequence number. */
  readonly #early = new Map<number, { content: Content; trace: SegmentTrace | null }>();
  #state: State = 'opening';
  #listener: Listener | undefined;
  /** The process has closed the socket, or has ended. */
  #isDetached = false;
  /** A fault holds the next segment. It is acknowledged, but the process cannot read it yet. */
  #isHeld = false;
  /** At the callee: the ends from which the call tap takes no more data for now. */
  readonly #isPaused: Record<End, boolean> = { caller: false, callee: false };
  #hasDeliveredFin = false;
  #expected = 0;
  #unreadBytes = 0;
  #freedBytes = 0;
  /** The size of the last write, if it is cancellable and waits for room. */
  #cancellableBytes = 0;
  /** An exchange fault can hold a FIN back after it was requested. */
  #fin: 'none' | 'requested' | 'queued' = 'none';

  constructor(world: World, pair: SocketPair, end: End, side: Side) {
    this.local = side.local;
    this.remote = side.remote;
    this.#world = world;
    this.#pair = pair;
    this.#end = end;
    this.#host = side.host;
    this.#link = side.link;
    this.#inbox = new Inbox(world.scheduler);
    const timedOut = (): void => this.fail('ETIMEDOUT');
    this.#sender = new Sender(world.scheduler, {
      transmit: (segment, isRetransmission) => this.#transmit(segment, isRetransmission),
      drained: () => this.#reportDrained(),
      timedOut,
    });
    this.#keepAlive = new KeepAlive(world.scheduler, {
      defaults: side.host.keepAlive,
      isIdle: () => this.#sender.isIdle,
      // As in real TCP, an old sequence number provokes an acknowledgement.
      probe: () => this.#transmit({ sequence: -1, content: { kind: 'probe' } }, false),
      timedOut,
    });
  }

  get isOpen(): boolean {
    return this.#state === 'open';
  }

  get isOver(): boolean {
    return this.#state === 'finished' || this.#state === 'gone';
  }

  get #peer(): SimSocket {
    return this.#end === 'caller' ? this.#pair.callee : this.#pair.caller;
  }

  connect(owner: TcpStack, handler: SocketHandler): void {
    this.#host.sockets.set(this, owner);
    this.#inbox.handler = handler;
    this.#sender.sendNow({ kind: 'syn' });
  }

  write(bytes: Uint8Array, isCancellable = false): boolean {
    this.#host.lastWrites.set(this.#link.from, this.#world.scheduler.now);
    if (this.isOver || this.#fin !== 'none' || this.#pair.isSevered) return true;
    if (this.#end === 'caller' || bytes.length === 0) this.send(bytes);
    else this.#pair.tap.data('callee', bytes, (passed) => this.send(passed));
    this.#cancellableBytes = isCancellable && this.#isFull ? bytes.length : 0;
    return !this.#isFull;
  }

  get #isFull(): boolean {
    return this.#sender.isFull || this.#isPaused.callee;
  }

  #reportDrained(): void {
    if (this.#isFull) return;
    this.#cancellableBytes = 0;
    this.#inbox.add((handler) => handler.drained?.());
  }

  /** Of the callee's socket: a call tap is between it and its process. */
  tappedEnds(): Record<End, TappedEnd> {
    return {
      caller: {
        write: (bytes) => this.send(bytes),
        end: () => this.#queueFin(),
        reset: () => this.#peer.fail('ECONNRESET'),
        setPaused: (isPaused) => {
          this.#isPaused.caller = isPaused;
          this.consumed(0);
        },
      },
      callee: {
        write: (bytes) => {
          // These bytes left the window when the tap took them.
          this.#freedBytes -= bytes.length;
          this.#deliver(bytes, null);
        },
        end: () => this.#deliverFin(),
        reset: () => this.fail('ECONNRESET'),
        setPaused: (isPaused) => {
          this.#isPaused.callee = isPaused;
          this.#reportDrained();
        },
      },
    };
  }

  /** Sends data that has passed the tap. */
  send(bytes: Uint8Array): void {
    if (!this.isOver && this.#fin !== 'queued') this.#sender.write(bytes);
  }

  consumed(bytes: number): void {
    this.#unreadBytes -= bytes;
    this.#freedBytes += bytes;
    if (!this.isOpen || this.#isPaused.caller || this.#freedBytes < WINDOW_UPDATE_BYTES) return;
    this.#sender.sendNow({ kind: 'window', freedBytes: this.#freedBytes });
    this.#freedBytes = 0;
  }

  setOptions(changed: Partial<TcpOptions>): void {
    if (this.isOver) return;
    this.#keepAlive.set(changed);
    this.#sender.userTimeoutMs = changed.userTimeoutMs ?? this.#sender.userTimeoutMs;
  }

  shutdown(): void {
    if (this.isOver || this.#fin !== 'none') return;
    this.#fin = 'requested';
    this.#sendEnd(() => this.#queueFin());
  }

  #queueFin(): void {
    if (this.#fin === 'queued') return;
    this.#fin = 'queued';
    if (!this.isOver) this.#sender.finish();
  }

  #deliverFin(): void {
    if (!this.#hasDeliveredFin) this.#inbox.add((handler) => handler.ended());
    this.#hasDeliveredFin = true;
  }

  /** With a gate, the caller's FIN or RST passes the tap on arrival, behind the data held there. */
  #sendEnd(send: () => void): void {
    if (this.#end === 'caller' && this.#pair.tap.isGated) send();
    else this.#pair.tap.ended(this.#end, send);
  }

  #receiveEnd(receive: () => void, isReset = false): void {
    if (this.#end === 'callee' && this.#pair.tap.isGated)
      this.#pair.tap.ended('caller', receive, isReset);
    else receive();
  }

  close(): void {
    const hasUnread = this.#unreadBytes > 0 || this.#isHeld;
    if (!this.isOpen || hasUnread || this.#pair.isSevered) this.reset();
    else {
      this.#detach();
      this.#sender.discardExcess(this.#cancellableBytes);
      this.shutdown();
      this.#finishIfDone();
    }
  }

  reset(): void {
    this.#detach();
    if (this.isOpen) this.#sendEnd(() => this.#abort());
    if (this.#state === 'opening' || this.#pair.isSevered) this.#enter('gone');
    if (this.isOver) this.#host.sockets.delete(this);
  }

  vanish(): void {
    this.#detach();
    this.#enter('gone');
  }

  fail(code: string): void {
    if (this.#state === 'gone') return;
    this.#enter('gone');
    this.#inbox.add((handler) => {
      this.vanish();
      handler.failed(code);
    });
  }

  #detach(): void {
    this.#isDetached = true;
    this.#inbox.handler = null;
  }

  #enter(state: State): void {
    this.#state = state;
    if (this.isOver) {
      this.#sender.stop();
      this.#keepAlive.set({ keepsAlive: false });
      for (const { trace } of this.#early.values()) trace?.report('lost', 'reset');
      this.#early.clear();
      if (this.#isDetached) this.#host.sockets.delete(this);
    }
    this.#pair.stateChanged();
  }

  #finishIfDone(): void {
    const isDone = this.#isDetached && this.#fin === 'queued' && this.#sender.isIdle;
    if (isDone && this.isOpen) this.#enter('finished');
  }

  #abort(): void {
    if (this.#state === 'gone') return;
    this.#enter('gone');
    this.#sendReset(() => undefined);
  }

  #transmit(segment: Segment, isRetransmission: boolean): void {
    const { content, sequence } = segment;
    const peer = this.#peer;
    const isMessage = content.kind === 'data' && isUnderTest(this.#link) && !peer.#has(sequence);
    const trace = isMessage ? new SegmentTrace(this.#world, this.#link, content, this.#end) : null;
    trace?.report('sent');
    if (trace !== null && !isRetransmission)
      this.#world.sends?.sent(this.#link.from, this.#link.to, trace.type);
    if (trace !== null && !isRetransmission) this.#world.holds?.sent(trace.envelope);
    if (!isRetransmission && this.#world.events.isWatched) this.#announce(trace);
    const lost = (): void => this.#sender.lost(segment);
    const arrive = (): void => peer.#receive(segment, trace, lost);
    this.#link.send({ flow: this.#flow, payloadBytes: sizeOf(content), trace, arrive, lost });
  }

  #announce(trace: SegmentTrace | null): void {
    const { id } = this.#host;
    if (trace !== null && id !== HARNESS) this.#world.events.happened(id, 'sends', trace.type);
  }

  #sendControl(arrive: () => void, lost: () => void): void {
    this.#link.send({ flow: this.#flow, payloadBytes: 0, trace: null, arrive, lost });
  }

  #sendReset(lost: () => void): void {
    const peer = this.#peer;
    const fail = (): void => peer.fail(peer.#state === 'opening' ? 'ECONNREFUSED' : 'ECONNRESET');
    this.#sendControl(() => peer.#receiveEnd(fail, true), lost);
  }

  #has(sequence: number): boolean {
    return sequence < this.#expected || this.#early.has(sequence);
  }

  /** Calls `unanswered` if the peer will get neither an acknowledgement nor RST. */
  #receive(
    { sequence, content }: Segment,
    trace: SegmentTrace | null,
    unanswered: () => void,
  ): void {
    const peer = this.#peer;
    const isNew = !this.#has(sequence);
    const hasMoved = this.#host.formerIps.has(this.local.ip);
    if (!this.#host.isPowered || hasMoved) {
      if (isNew) trace?.report('lost', 'down');
      if (hasMoved && content.kind === 'syn') peer.fail('EHOSTUNREACH');
      else unanswered();
    } else if (this.#pair.isSevered) {
      if (isNew) trace?.report('lost', 'reset');
      this.#sendControl(() => peer.#acknowledged(sequence + 1), unanswered);
    } else if (this.#state === 'gone' || (isNew && !this.#admits(content))) {
      if (isNew) trace?.report('lost', 'reset');
      this.fail('ECONNRESET');
      this.#sendReset(unanswered);
    } else {
      this.#keepAlive.heard();
      if (isNew) this.#early.set(sequence, { content, trace });
      let next = this.#expected;
      while (this.#early.has(next)) next++;
      this.#sendControl(() => peer.#acknowledged(next), unanswered);
      this.#reassemble();
    }
  }

  #admits({ kind }: Content): boolean {
    if (kind === 'syn') this.#listener = this.#host.listenerAt(this.local);
    if (this.#end === 'callee' && this.#state === 'opening') {
      if (this.#pair.exchanges.refusesConnection()) return false;
      return this.#listener !== undefined && this.#host.listeners.has(this.#listener);
    }
    return kind !== 'data' || !this.#isDetached;
  }

  #acknowledged(next: number): void {
    if (this.isOver) return;
    this.#keepAlive.heard();
    this.#sender.acknowledge(next);
    if (this.#state === 'opening') {
      this.#enter('open');
      this.#sender.sendNow({ kind: 'established' });
      this.#sender.open();
      this.#inbox.add((handler) => handler.connected?.());
    }
    this.#finishIfDone();
  }

  #reassemble(): void {
    while (!this.#pair.isSevered && !this.#isHeld) {
      const next = this.#early.get(this.#expected);
      if (next === undefined || this.#hold(next.trace)) return;
      this.#early.delete(this.#expected++);
      this.#take(next.content, next.trace);
    }
  }

  /** Offers the next segment to the `hold` faults, and returns whether one holds it. */
  #hold(trace: SegmentTrace | null): boolean {
    const { holds } = this.#world;
    if (holds === undefined || trace === null || trace.held !== undefined) return false;
    this.#isHeld = holds.holdsConnection(trace.envelope, (held) => {
      this.#isHeld = false;
      trace.held = held;
      this.#reassemble();
      return this.isOpen && !this.#pair.isSevered;
    });
    return this.#isHeld;
  }

  #take(content: Content, trace: SegmentTrace | null): void {
    switch (content.kind) {
      case 'syn':
        // On loopback, the handshake is complete before the caller runs again.
        if (this.#host === this.#peer.#host) this.#accept();
        break;
      case 'established':
        this.#accept();
        break;
      case 'data':
        if (this.#end === 'caller') this.#deliver(content.bytes, trace);
        else this.#deliverRequest(content.bytes, trace);
        break;
      case 'window':
        this.#sender.widenWindow(content.freedBytes);
        break;
      case 'fin':
        this.#receiveEnd(() => this.#deliverFin());
        break;
      case 'probe':
        break;
      default:
        unreachable(content);
    }
  }

  #accept(): void {
    if (this.#state !== 'opening' || this.#listener === undefined) return;
    this.#host.sockets.set(this, this.#listener.owner);
    this.#pair.exchanges.calls.connections++;
    this.#host.noteCaller(this.#peer.#host, this.local.port);
    this.#enter('open');
    this.#sender.open();
    const handler = this.#listener.accept(this);
    if (!this.#isDetached) this.#inbox.handler = handler;
  }

  #deliverRequest(bytes: Uint8Array, trace: SegmentTrace | null): void {
    this.#pair.tap.data('caller', bytes, (passed) => {
      // Bytes that an HTTP fault or a gate keeps from the process must not fill the window.
      const withheld = bytes.length - passed.length;
      this.#unreadBytes += withheld;
      if (withheld !== 0) this.consumed(withheld);
      if (passed.length > 0) this.#deliver(passed, trace);
      else trace?.report('received');
    });
  }

  #deliver(bytes: Uint8Array, trace: SegmentTrace | null): void {
    if (this.#isDetached) {
      trace?.report('lost', 'reset');
      this.#abort();
      return;
    }
    trace?.report('received');
    this.#unreadBytes += bytes.length;
    this.#inbox.add(bytes);
  }
}
