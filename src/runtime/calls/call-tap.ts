// Stops one TCP connection at each call, and carries out what a gate decides.

import type { Clock, ClockTimer } from '../../base/clock.ts';
import { requestIdsIn } from '../../base/request-ids.ts';
import type {
  CallError,
  CallReply,
  HeldCall,
  ReplacedStatus,
  ReplyStatus,
} from '../abilities/points.ts';
import { errorReply } from '../http/error-reply.ts';
import type { DecodedCall, Decoder, Piece } from './decoder.ts';
import { idsInMessage } from './http-ids.ts';
import { PieceQueue } from './piece-queue.ts';
import { createDecoder } from './protocols/detect.ts';

type End = 'caller' | 'callee';
type OnReply = (reply: CallReply | null) => void;

/** Identifies a connection, and receives its calls. */
export interface CallLink extends Pick<HeldCall, 'from' | 'to' | 'connection'> {
  call(call: HeldCall): void;
  /** The caller has closed its side, or has been sent the callee's close. */
  ending?(): void;
  /** No more calls or replies will be reported. */
  closed?(): void;
}

/** One end of the connection, as the tap sees it. */
export interface TappedEnd {
  /** Sends data to this end. */
  write(bytes: Uint8Array): void;
  /** Sends the end of the stream, after all data. */
  end(): void;
  reset(): void;
  /** Stops or resumes reading from this end. */
  setPaused(isPaused: boolean): void;
}

/** An end with which the tap has a TLS session. `write` takes plain text. */
export interface TlsEnd extends TappedEnd {
  /** Takes the data that this end has sent. */
  decrypt(bytes: Uint8Array): void;
  /** Calls back once all written data has been encrypted and sent. */
  afterWrites(callback: () => void): void;
  close(): void;
}

export type BridgeTls = (
  ends: Readonly<Record<End, TappedEnd>>,
  receive: (from: End, decrypted: Uint8Array) => void,
) => Readonly<Record<End, TlsEnd>>;

export interface CallTapParts extends Readonly<Record<End, TappedEnd>> {
  readonly clock: Clock;
  readonly link: CallLink;
  /** Absent in a simulation. */
  readonly bridgeTls?: BridgeTls;
}

interface Call {
  readonly decoded: DecodedCall;
  /** The end that sent it: the callee for a delivery. */
  readonly from: End;
  readonly isPipelined: boolean;
  state: 'queued' | 'held' | 'decided';
  /** What is delivered. */
  bytes: Buffer;
  holdsReply: boolean;
  onReply: OnReply | null;
  onRefusal?: (() => void) | undefined;
  replyPrefix: string;
  status: ReplyStatus | null;
  /** Queues the errors that must follow its reply. */
  readonly afterReply: (() => void)[];
}

/** A decoder that receives nothing for this long gives up the rest of its message. */
export const FLUSH_MS = 500;
/** How long an end may take to read its last data and close, before it is reset. */
export const LINGER_MS = 5_000;
/**
 * A held reply that has not ended this long after its first byte counts as a stream. An ordinary
 * reply ends much sooner on a local link, and a fault cannot wait for the end of an endless one.
 */
export const STREAM_MS = 250;
const PREFIX_BYTES = 16 * 1024;
const REQUEST_IDS_MAX = 20;
/** Bounds a connection whose requests are never answered. */
const AWAITED_MAX = 10_000;
const ENDS: readonly End[] = ['caller', 'callee'];
const NOTHING = Buffer.alloc(0);

export class CallTap {
  readonly #parts: CallTapParts;
  readonly #decoder: Decoder;
  /** By the sending end. */
  readonly #queues: Readonly<Record<End, PieceQueue>>;
  readonly #calls = new WeakMap<DecodedCall, Call>();
  /** Delivered requests whose replies have not ended, oldest first. */
  readonly #awaited = new Set<Call>();
  /** Calls of the gate. They run in order, and only while the tap's state is consistent. */
  readonly #reports: (() => void)[] = [];
  readonly #timers = new Map<End | 'linger' | Call, ClockTimer>();
  /** The ends that were sent a message without a reply, which a reset could destroy unread. */
  readonly #unconfirmed = new Set<End>();
  /** `lingering`: the tap has ended the connection, and discards what still arrives. */
  #state: 'open' | 'lingering' | 'closed' = 'open';
  readonly #ended = new Set<End>();
  /** The caller's latest request that expects a reply. */
  #latest: Call | null = null;
  #tls: ReturnType<BridgeTls> | undefined;
  #delaysClose = false;
  #isEnding = false;
  #isAdvancing = false;

  constructor(parts: CallTapParts, decoder: Decoder = createDecoder()) {
    this.#parts = parts;
    this.#decoder = decoder;
    const queueOf = (from: End): PieceQueue =>
      new PieceQueue((isPaused) => {
        parts[from].setPaused(isPaused);
        this.#watchDecoder(from);
      });
    this.#queues = { caller: queueOf('caller'), callee: queueOf('callee') };
  }

  get #isOver(): boolean {
    return this.#state === 'lingering' || this.#state === 'closed';
  }

  get #ends(): Readonly<Record<End, TappedEnd>> {
    return this.#tls ?? this.#parts;
  }

  data(from: End, bytes: Uint8Array): void {
    if (this.#tls === undefined) this.#receive(from, bytes);
    else if (!this.#isOver && bytes.length > 0) this.#tls[from].decrypt(bytes);
  }

  #receive(from: End, bytes: Uint8Array): void {
    if (this.#isOver || bytes.length === 0) return;
    const chunk = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    this.#take(from, this.#decoder.push(from, chunk));
    this.#watchDecoder(from);
    this.#advance();
  }

  /** One end closed its side or broke. `forward` reports that to the other, after all its data. */
  ended(from: End, forward: () => void, isReset = false): void {
    if (this.#state === 'closed') forward();
    if (this.#isOver) return;
    this.#timers.get(from)?.cancel();
    this.#take(from, this.#decoder.flush(from));
    // The tap has delayed the last data, so a reset right behind it could destroy it unread.
    const isTooSoon = isReset && (this.#ended.has(from) || !this.#queues[from].isEmpty);
    const pass = (): void => {
      if (isTooSoon && from === 'caller') this.#hangUp(['callee']);
      else if (this.#tls === undefined) forward();
      else this.#tls[opposite(from)].afterWrites(forward);
    };
    this.#queues[from].add({ size: 0, isHeld: () => from === 'caller' && this.#delaysClose, pass });
    this.#ended.add(from);
    const noteEnding = (): void => {
      this.#isEnding = true;
      this.#reports.push(() => this.#parts.link.ending?.());
    };
    if (from === 'caller') noteEnding();
    else {
      // The caller still waits for a held reply, even if the callee has closed behind it.
      this.#queues.callee.add({ size: 0, pass: noteEnding });
      this.#abandonReplies();
    }
    this.#advance();
  }

  /** The connection is over. */
  close(): void {
    this.#stop('closed');
    for (const end of ENDS) this.#tls?.[end].close();
    this.#advance();
  }

  #watchDecoder(from: End): void {
    this.#timers.get(from)?.cancel();
    if (this.#isOver || this.#queues[from].isFull || !this.#decoder.isWaiting(from)) return;
    const after = (delayMs: number, callback: () => void): void =>
      void this.#timers.set(from, this.#parts.clock.setTimer(delayMs, callback));
    // On a busy machine, the first timer can fire before data that has arrived is read.
    after(FLUSH_MS, () =>
      after(1, () => {
        this.#take(from, this.#decoder.flush(from));
        this.#advance();
      }),
    );
  }

  #take(from: End, pieces: readonly Piece[]): void {
    for (const piece of pieces) {
      const call = piece.type === 'reply' ? this.#calls.get(piece.call) : undefined;
      if (piece.type === 'request') this.#queueRequest(from, piece.call, piece.bytes);
      else if (piece.type === 'refusal') this.#deliverAfterAll(piece.call, piece.request);
      else if (piece.type === 'tls') this.#startTls(piece.bytes, piece.handshakeAt);
      else this.#queueBytes(from, piece.bytes, call);
      if (piece.type !== 'reply' || call === undefined) continue;
      call.replyPrefix += piece.bytes.toString('latin1', 0, PREFIX_BYTES - call.replyPrefix.length);
      if (piece.status !== undefined) this.#finishReply(call, piece.status);
      else if (piece.bytes.length > 0) this.#watchStream(call);
    }
  }

  #deliverAfterAll(decoded: DecodedCall, request: Buffer): void {
    this.#write('caller', request);
    this.#reports.push(() => this.#calls.get(decoded)?.onRefusal?.());
  }

  #startTls(bytes: Buffer, handshakeAt: number): void {
    this.#write('caller', bytes.subarray(0, handshakeAt));
    this.#tls = this.#parts.bridgeTls?.(this.#parts, (from, plain) => this.#receive(from, plain));
    this.data('caller', bytes.subarray(handshakeAt));
  }

  #watchStream(call: Call): void {
    if (!call.holdsReply || call.onReply === null || this.#timers.has(call)) return;
    const timer = this.#parts.clock.setTimer(STREAM_MS, () => {
      this.#report(call, 'ok');
      this.#advance();
    });
    this.#timers.set(call, timer);
  }

  #queueBytes(from: End, bytes: Buffer, replyTo?: Call): void {
    this.#queues[from].add({
      size: bytes.length,
      isHeld: () => replyTo?.holdsReply === true,
      pass: () => this.#write(from, bytes),
    });
  }

  #queueRequest(from: End, decoded: DecodedCall, bytes: Buffer): void {
    const call: Call = {
      decoded,
      from,
      bytes,
      isPipelined: this.#latest?.status === null,
      state: 'queued',
      holdsReply: false,
      onReply: null,
      replyPrefix: '',
      status: null,
      afterReply: [],
    };
    this.#calls.set(decoded, call);
    if (from === 'caller' && decoded.hasReply) this.#latest = call;
    this.#queues[from].add({
      size: bytes.length,
      isHeld: () => {
        if (call.state === 'queued') this.#offer(call);
        return call.state === 'held';
      },
      pass: () => {
        this.#write(from, call.bytes);
        call.bytes = NOTHING;
      },
    });
  }

  #write(from: End, bytes: Buffer): void {
    if (bytes.length > 0) this.#ends[opposite(from)].write(bytes);
  }

  #offer(call: Call): void {
    const { link } = this.#parts;
    const { from, to, connection } = link;
    const { protocol, name, shape, role, hasReply, canFail } = call.decoded;
    const act = (action: () => void): void => {
      action();
      this.#advance();
    };
    const text = call.bytes.toString('latin1', 0, PREFIX_BYTES);
    const held: HeldCall = {
      ...{ from, to, connection, protocol, name, shape, role, hasReply, canFail },
      formerName: call.decoded.formerName,
      canTurnReadOnly: call.decoded.canTurnReadOnly,
      isInTransaction: call.decoded.isInTransaction,
      tlsOfferBy: call.decoded.tlsOfferBy,
      canDecrypt: call.decoded.decryptTls && this.#parts.bridgeTls !== undefined,
      writesOthers: call.decoded.writesOthers,
      requestIds: idsIn(`${text}\n${call.decoded.compressedText?.() ?? ''}`),
      ...idsOfWrite(call, text),
      isPipelined: call.isPipelined,
      isOpen: () => !this.#isOver && !this.#isEnding,
      send: (holdsReply, onReply) => act(() => this.#send(call, holdsReply, onReply)),
      release: () => {
        call.holdsReply = false;
        this.#advance();
      },
      reset: () => act(() => this.#reset()),
      delayClose: (isOn) => {
        this.#delaysClose = isOn;
        this.#advance();
      },
      close: (status) => act(() => this.#closeAt(call, status)),
      declineTls: (onLogin, decrypt) =>
        act(() => this.#declineTls(call, onLogin, decrypt && held.canDecrypt)),
      fail: (error, onRefusal) => act(() => this.#fail(call, error, onRefusal)),
    };
    call.state = 'held';
    this.#reports.push(() => {
      if (!this.#isOver) link.call(held);
    });
  }

  #send(call: Call, holdsReply: boolean, onReply: OnReply): void {
    if (this.#isOver || call.state !== 'held') {
      this.#reports.push(() => onReply(null));
      return;
    }
    call.state = 'decided';
    call.bytes = call.decoded.substitute ?? call.bytes;
    call.onReply = onReply;
    call.holdsReply = holdsReply;
    if (this.#ended.has('callee') && call.from === 'caller') this.#report(call, null);
    else if (!call.decoded.hasReply) {
      this.#unconfirmed.add(opposite(call.from));
      this.#report(call, 'ok');
    } else if (call.status === null) this.#await(call);
    else {
      // In an unknown protocol, unrelated data can pass for the reply. The real one comes later.
      this.#queueBytes('callee', NOTHING, call);
      this.#report(call, call.status);
    }
  }

  #declineTls(call: Call, onLogin: OnReply, decrypt = false): void {
    const { declineTls, decryptTls } = this.#isOver || call.state !== 'held' ? {} : call.decoded;
    if (decrypt) decryptTls?.();
    else if (declineTls !== undefined) {
      this.#write('callee', declineTls());
      call.bytes = NOTHING;
      this.#latest = null;
    }
    this.#send(call, false, (login) =>
      onLogin(login && this.#tls ? { ...login, isDecrypted: true } : login),
    );
  }

  #await(call: Call): void {
    this.#awaited.add(call);
    if (this.#awaited.size <= AWAITED_MAX) return;
    const [oldest = call] = this.#awaited;
    this.#finishReply(oldest, null);
  }

  #finishReply(call: Call, status: ReplyStatus | null): void {
    call.status = status;
    this.#awaited.delete(call);
    this.#report(call, status);
    for (const queueError of call.afterReply.splice(0)) queueError();
  }

  #report(call: Call, status: ReplyStatus | null): void {
    const { onReply } = call;
    if (onReply === null) return;
    call.onReply = null;
    this.#timers.get(call)?.cancel();
    this.#timers.delete(call);
    // Without a reply to release, the end of the stream must not wait behind a part of one.
    if (status === null) call.holdsReply = false;
    const text = call.replyPrefix;
    const reply = status && { status, requestIds: idsIn(text), ...idsOfWrite(call, text) };
    this.#reports.push(() => onReply(reply));
  }

  #abandonReplies(): void {
    for (const call of this.#awaited) this.#report(call, null);
    this.#awaited.clear();
  }

  #fail(call: Call, error: CallError | undefined, onRefusal: Call['onRefusal']): void {
    if (this.#isOver || call.state !== 'held') return;
    if (!(error === 'read-only' ? call.decoded.canTurnReadOnly : call.decoded.canFail)) {
      this.#reset();
      return;
    }
    const { toCallee, toCaller = NOTHING, closes = false } = call.decoded.reject(error);
    call.state = 'decided';
    call.onRefusal = onRefusal;
    call.bytes = toCallee ?? NOTHING;
    if (toCallee !== undefined && toCaller.length === 0) this.#await(call);
    else call.status = 'error';
    if (closes) {
      this.#write('caller', call.bytes);
      this.#queues.caller.clear();
      this.#queues.caller.add({ size: 0, isHeld: () => true, pass: () => undefined });
    }
    const queueError = (): void => {
      this.#queueBytes('callee', toCaller);
      if (closes) this.#queues.callee.add({ size: 0, pass: () => this.#hangUp(ENDS) });
    };
    const previous = [...this.#awaited].at(-1);
    if (previous === undefined) queueError();
    else previous.afterReply.push(queueError);
  }

  #closeAt({ decoded }: Call, status: ReplacedStatus | undefined): void {
    if (this.#isOver) return;
    const options = { isHead: decoded.name.startsWith('HEAD '), closes: true };
    if (status !== undefined) this.#write('callee', errorReply({ status, when: 'after' }, options));
    this.#hangUp(ENDS);
  }

  #reset(): void {
    if (this.#isOver) return;
    // A simulated callee that is reset would stop sending what the caller has yet to receive.
    this.#hangUp(this.#unconfirmed.has('caller') ? ENDS : [...this.#unconfirmed]);
  }

  /** Ends the connection: with FIN at the `graceful` ends, and with a reset at the others. */
  #hangUp(graceful: readonly End[]): void {
    const parts = this.#parts;
    this.#stop('lingering');
    if (graceful.length > 0) {
      this.#timers.set(
        'linger',
        parts.clock.setTimer(LINGER_MS, () => this.#hangUp([])),
      );
    }
    for (const end of ENDS) {
      if (graceful.includes(end)) this.#ends[end].end();
      else parts[end].reset();
    }
  }

  #stop(state: 'lingering' | 'closed'): void {
    const wasOver = this.#isOver;
    this.#state = state;
    for (const timer of this.#timers.values()) timer.cancel();
    if (wasOver) return;
    for (const end of ENDS) this.#queues[end].clear();
    this.#abandonReplies();
    this.#reports.push(() => this.#parts.link.closed?.());
  }

  /** Passes on all data that may pass, and then calls the gate, which may come back here. */
  #advance(): void {
    for (const end of ENDS) this.#queues[end].drain();
    // The end of a held reply that fills the queue would never be read.
    if (this.#queues.callee.isFull) {
      for (const call of this.#awaited) {
        if (call.holdsReply && call.replyPrefix !== '') this.#report(call, 'ok');
      }
    }
    if (this.#isAdvancing) return;
    this.#isAdvancing = true;
    try {
      while (this.#reports.length > 0) this.#reports.shift()?.();
    } finally {
      this.#isAdvancing = false;
    }
  }
}

function opposite(end: End): End {
  return end === 'caller' ? 'callee' : 'caller';
}

function idsOfWrite({ decoded: { protocol, role } }: Call, text: string): Pick<HeldCall, 'ids'> {
  return protocol === 'http' && role === 'write' ? { ids: idsInMessage(text) } : {};
}

function idsIn(text: string): readonly string[] {
  return [...new Set(requestIdsIn(text))].slice(0, REQUEST_IDS_MAX);
}
