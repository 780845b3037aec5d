// Follows the exchanges of one TCP connection, and applies the effect of a fault that hits one.

import type { Clock } from '../../base/clock.ts';
import { unreachable } from '../../base/errors.ts';
import type { CallTap } from '../calls/call-tap.ts';
import { HttpTap } from '../http/http-tap.ts';
import type { ExchangeHit, LinkExchanges } from './link-exchanges.ts';

export type End = 'caller' | 'callee';

export interface TapParts {
  readonly clock: Clock;
  readonly exchanges: LinkExchanges;
  /** The real sockets of a relayed connection. A simulated connection has none. */
  readonly sockets?: Readonly<Record<End, Record<'pause' | 'resume' | 'destroy', () => unknown>>>;
  /** Sends data, or the end of the stream, to the caller in the callee's name. */
  readonly toCaller: { write(bytes: Uint8Array): void; end(): void };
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
  #awaitsReply = false;
  /** Null while the connection works. */
  #hit: ExchangeHit | null = null;
  #isAbandoned = false;
  /** Forwards what the callee sent during a late reply, in order. */
  #held: (() => void)[] = [];
  #cancel: () => void = () => undefined;

  constructor(parts: TapParts) {
    this.#parts = parts;
    const { exchanges, abort, toCaller } = parts;
    const answer = (bytes: Uint8Array, closes: boolean): void => {
      this.#exchange('callee', () => toCaller.write(bytes));
      if (closes) this.#carry('callee', () => toCaller.end());
    };
    this.#http = new HttpTap({ exchanges, abort, answer });
  }

  /** Whether a gate may hold data back. */
  get isGated(): boolean {
    return this.#parts.calls !== undefined;
  }

  /** One end sent data, which `pass` passes on. An HTTP fault or a gate may change it or take it. */
  data(from: End, bytes: Uint8Array, pass: (bytes: Uint8Array) => void): void {
    const forward = (passed: Uint8Array): void => {
      this.#parts.calls?.data(from, passed);
      pass(this.isGated ? passed.subarray(0, 0) : passed);
    };
    if (from === 'caller') this.#exchange(from, () => forward(this.#http.filter(from, bytes)));
    else {
      const passed = this.#http.filter(from, bytes);
      if (passed.length > 0) this.#exchange(from, () => forward(passed));
    }
  }

  #exchange(from: End, forward: () => void): void {
    const startsReply = from === 'callee' && this.#awaitsReply;
    this.#awaitsReply = from === 'caller';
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
    const isGone =
      effect?.type === 'reset' || (effect?.type === 'half-open' && effect.gone === from);
    if (from === 'caller' && !isGone && !this.#isAbandoned) {
      this.#isAbandoned = true;
      this.#hit?.abandon();
    }
    if (effect?.type === 'half-open') sockets?.[from].destroy();
    this.#carry(from, calls === undefined ? forward : () => calls.ended(from, forward, isReset));
  }

  /** The connection is over. */
  close(): void {
    this.#cancel();
    this.#parts.calls?.close();
  }

  #carry(from: End, forward: () => void): void {
    const type = this.#hit?.effect.type;
    if (type === 'half-open' || type === 'reset') return;
    if (type === undefined || from === 'caller') forward();
    else if (type === 'late-reply') {
      this.#held.push(forward);
      this.#parts.sockets?.callee.pause();
    }
  }

  #apply(hit: ExchangeHit): void {
    const { clock, sever, abort } = this.#parts;
    const { effect } = hit;
    this.#hit = hit;
    switch (effect.type) {
      case 'reset':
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
