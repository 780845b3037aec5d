// Follows the exchanges of one TCP connection, and applies the effect of a fault that hits one.

import type { Clock, ClockTimer } from '../../base/clock.ts';
import { unreachable } from '../../base/errors.ts';
import type { CallTap } from '../calls/call-tap.ts';
import { HttpTap } from '../http/http-tap.ts';
import { DatabaseTap } from './database-tap.ts';
import type { ExchangeHit, LinkExchanges } from './link-exchanges.ts';

export type End = 'caller' | 'callee';

/** Short enough to fall between two statements of a request that waits for another service. */
const IDLE_MS = 10;

export interface TapParts {
  readonly clock: Clock;
  readonly exchanges: LinkExchanges;
  /** The real sockets of a relayed connection. A simulated connection has none. */
  readonly sockets?: Readonly<Record<End, Record<'pause' | 'resume' | 'destroy', () => unknown>>>;
  /** Sends data, or the end of the stream, to the caller in the callee's name. */
  readonly toCaller: { write(bytes: Uint8Array): void; end(): void };
  /** Sends the end of the stream to both ends. */
  readonly hangUp: () => void;
  /** Resets one end, without the other noticing. */
  readonly sever: (gone: End) => void;
  /** Resets both ends. */
  readonly abort: () => void;
  /** With a gate: takes all data that the faults let pass, and delivers it itself. */
  readonly calls?: CallTap | undefined;
}

export class ExchangeTap {
  readonly #parts: TapParts;
  readonly #http: HttpTap;
  readonly #database: DatabaseTap | null;
  #awaitsReply = false;
  /** The callee has replied to the last request. */
  #isIdle = false;
  #idleTimer: ClockTimer | null = null;
  /** Null while the connection works. */
  #hit: ExchangeHit | null = null;
  #isAbandoned = false;
  /** Forwards what the callee sent during a late reply, in order. */
  #held: (() => void)[] = [];
  /** Forwards data as the caller's latest data was forwarded. */
  #toCallee: (bytes: Uint8Array) => void = () => undefined;
  #cancel: () => void = () => undefined;

  constructor(parts: TapParts) {
    this.#parts = parts;
    const { exchanges, abort, toCaller } = parts;
    const answer = (bytes: Uint8Array, closes: boolean): void => {
      this.#exchange('callee', () => toCaller.write(bytes));
      if (closes) this.#carry('callee', () => toCaller.end());
    };
    this.#http = new HttpTap({ exchanges, abort, answer });
    const drop = (): void => this.#drop();
    const toCallee = (bytes: Uint8Array): void =>
      this.#carry('caller', () => this.#toCallee(bytes));
    this.#database = exchanges.decodes ? new DatabaseTap({ exchanges, drop, toCallee }) : null;
  }

  /** The connection is established. From now on, faults can hit it while it carries no data. */
  open(): void {
    this.#parts.exchanges.watchers.add(this.#onInjection);
  }

  readonly #onInjection = (): void => {
    if (!this.#isBroken && this.#parts.exchanges.refusesConnection()) this.#drop();
    else this.#watchIdle();
  };

  /** Nothing more passes in either direction. */
  get #isBroken(): boolean {
    const type = this.#hit?.effect.type;
    return type !== undefined && type !== 'lost-reply' && type !== 'late-reply';
  }

  /** Spares a half-open connection, because a reset would rescue a caller that has no timeout. */
  #drop(): void {
    if (!this.#isBroken) this.#parts.abort();
  }

  #watchIdle(): void {
    const { clock, exchanges } = this.#parts;
    this.#idleTimer?.cancel();
    this.#idleTimer = null;
    if (!this.#isIdle || !exchanges.has('idle-drop')) return;
    this.#idleTimer = clock.setTimer(IDLE_MS, () => {
      const hit = this.#isIdle && this.#hit === null ? exchanges.chooseAmong(['idle-drop']) : null;
      if (hit !== null) this.#apply(hit);
    });
  }

  /** Whether a gate may hold data back. */
  get isGated(): boolean {
    return this.#parts.calls !== undefined;
  }

  /** One end sent data, which `pass` passes on. A fault or a gate may change it or take it. */
  data(from: End, bytes: Uint8Array, pass: (bytes: Uint8Array) => void): void {
    const forward = (passed: Uint8Array): void => {
      this.#parts.calls?.data(from, passed);
      pass(this.isGated ? passed.subarray(0, 0) : passed);
    };
    if (from === 'caller') this.#toCallee = forward;
    if (from === 'callee') this.#reply(this.#http.filter(from, bytes), forward);
    else this.#exchange(from, () => forward(this.#request(this.#http.filter(from, bytes))));
  }

  #request(chunk: Uint8Array): Uint8Array {
    return this.#database?.requests(chunk) ?? chunk;
  }

  #reply(chunk: Uint8Array, forward: (bytes: Uint8Array) => void): void {
    const { bytes = chunk, cut } = this.#database?.replies(chunk, this.#hit === null) ?? {};
    if (cut !== undefined) {
      forward(bytes);
      this.#apply(cut);
    } else if (bytes.length > 0) this.#exchange('callee', () => forward(bytes));
  }

  #exchange(from: End, forward: () => void): void {
    const startsReply = from === 'callee' && this.#awaitsReply;
    this.#awaitsReply = from === 'caller';
    this.#isIdle = from === 'callee' && (startsReply || this.#isIdle);
    this.#watchIdle();
    if (this.#hit === null) {
      const hit = this.#parts.exchanges.choose(startsReply);
      if (hit !== null) this.#apply(hit);
    }
    this.#carry(from, forward);
  }

  /** One end closed its side or broke, which `forward` reports to the other. */
  ended(from: End, forward: () => void, isReset = false): void {
    const { sockets, calls } = this.#parts;
    const effect = this.#hit?.effect;
    const isGone = effect?.type === 'half-open' ? effect.gone === from : this.#isBroken;
    this.#isIdle = false;
    if (from === 'caller' && !isGone && !this.#isAbandoned) {
      this.#isAbandoned = true;
      this.#hit?.abandon();
    }
    if (effect?.type === 'half-open') sockets?.[from].destroy();
    const pass = calls === undefined ? forward : () => calls.ended(from, forward, isReset);
    if (effect?.type === 'clean-close' || effect?.type === 'partial-reply') {
      // The callee's reset must not overtake the end of the stream that the caller is to see.
      if (from === 'caller' || !isReset) pass();
    } else this.#carry(from, pass);
  }

  /** The connection is over. */
  close(): void {
    this.#cancel();
    this.#idleTimer?.cancel();
    this.#database?.close();
    this.#parts.exchanges.watchers.delete(this.#onInjection);
    this.#parts.calls?.close();
  }

  #carry(from: End, forward: () => void): void {
    const type = this.#hit?.effect.type;
    if (this.#isBroken) return;
    if (type === undefined || from === 'caller') forward();
    else if (type === 'late-reply') {
      this.#held.push(forward);
      this.#parts.sockets?.callee.pause();
    }
  }

  #apply(hit: ExchangeHit): void {
    const { clock, sever, abort, hangUp } = this.#parts;
    const { effect } = hit;
    this.#hit = hit;
    switch (effect.type) {
      case 'clean-close':
      case 'partial-reply':
        hangUp();
        break;
      case 'reset':
      case 'idle-drop':
        abort();
        break;
      case 'lost-reply':
        // A byte stream cannot continue after a gap.
        this.#cancel = hit.onHeal(abort);
        break;
      case 'late-reply': {
        const timer = clock.setTimer(effect.delayMs, () => this.#release());
        const forget = hit.onHeal(() => this.#release());
        this.#cancel = () => {
          timer.cancel();
          forget();
        };
        break;
      }
      case 'half-open':
        sever(effect.gone);
        break;
      default:
        unreachable(effect);
    }
  }

  #release(): void {
    this.#cancel();
    this.#hit = null;
    this.#parts.sockets?.callee.resume();
    for (const forward of this.#held.splice(0)) forward();
  }
}
