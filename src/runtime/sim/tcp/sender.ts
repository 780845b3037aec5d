// The sending half of a socket: segmentation, flow control and retransmission, with the timeouts of
// Linux. The simulation knows which packets it lost, so the retransmission timer runs only after a
// loss. That makes round-trip estimates and congestion control unnecessary.

import type { ClockTimer } from '../../../base/clock.ts';
import { durationNs, type Scheduler, scheduleForHarness } from '../scheduler.ts';
import type { Payload } from './segment-trace.ts';

/** Larger than a real segment, since each costs an event, but a large write is still split. */
const SEGMENT_BYTES = 16 * 1024;
/** With the send buffer, a peer that does not read causes backpressure after about 512 KiB. */
export const WINDOW_BYTES = 256 * 1024;
const SEND_BUFFER_BYTES = 256 * 1024;

/** Linux's defaults: `ETIMEDOUT` after 127 s while connecting, or 15 minutes while sending. */
const SYN_RETRIES = { firstMs: 1_000, count: 6 };
const DATA_RETRIES = { firstMs: 200, count: 15 };
const BACKOFF_MS_MAX = 120_000;
const WINDOW_PROBE_MS = 1_000;

export type Content =
  /** `established` is the third step of the handshake. */
  | { readonly kind: 'syn' | 'established' | 'fin' | 'probe' }
  | { readonly kind: 'window'; readonly freedBytes: number }
  | ({ readonly kind: 'data' } & Payload);

export interface Segment {
  /** Counts segments, not bytes. */
  readonly sequence: number;
  readonly content: Content;
}

export interface SenderOwner {
  transmit(segment: Segment, isRetransmission: boolean): void;
  drained(): void;
  timedOut(): void;
}

export class Sender {
  /** See `TcpOptions`. */
  userTimeoutMs = 0;
  readonly #scheduler: Scheduler;
  readonly #owner: SenderOwner;
  readonly #unsent = new Set<Content>();
  readonly #unacknowledged = new Set<Segment>();
  readonly #lost = new Set<Segment>();
  #sequence = 0;
  #bufferedBytes = 0;
  #windowBytes = WINDOW_BYTES;
  #isOpen = false;
  #retries = 0;
  /** How long retransmissions have been unanswered, and how long the window has been closed. */
  #retryingMs = 0;
  #blockedMs = 0;
  #retransmission: ClockTimer | null = null;
  #windowProbe: ClockTimer | null = null;

  constructor(scheduler: Scheduler, owner: SenderOwner) {
    this.#scheduler = scheduler;
    this.#owner = owner;
  }

  get isFull(): boolean {
    return this.#bufferedBytes >= SEND_BUFFER_BYTES;
  }

  get isIdle(): boolean {
    return this.#unsent.size === 0 && this.#unacknowledged.size === 0;
  }

  /** The handshake is complete. */
  open(): void {
    this.#isOpen = true;
    this.#flush();
  }

  write(bytes: Uint8Array): void {
    this.#bufferedBytes += bytes.length;
    for (let at = 0; at < bytes.length; at += SEGMENT_BYTES) {
      const piece = bytes.subarray(at, at + SEGMENT_BYTES);
      this.#unsent.add({ kind: 'data', bytes: piece, startsWrite: at === 0 });
    }
    this.#flush();
  }

  /** Discards up to this many of the last bytes, as far as they fit into no buffer of either host. */
  discardExcess(bytes: number): void {
    const keptBytes = Math.max(this.#bufferedBytes - bytes, SEND_BUFFER_BYTES + WINDOW_BYTES);
    for (const content of [...this.#unsent].reverse()) {
      if (content.kind !== 'data' || this.#bufferedBytes - sizeOf(content) < keptBytes) return;
      this.#unsent.delete(content);
      this.#bufferedBytes -= sizeOf(content);
    }
  }

  finish(): void {
    this.#unsent.add({ kind: 'fin' });
    this.#flush();
  }

  /** Sends reliably, ahead of any data that waits for the window. */
  sendNow(content: Content): void {
    const segment = { sequence: this.#sequence++, content };
    this.#unacknowledged.add(segment);
    this.#owner.transmit(segment, false);
  }

  widenWindow(bytes: number): void {
    this.#windowBytes += bytes;
    this.#blockedMs = 0;
    this.#flush();
  }

  /** The peer has all segments before `next`. */
  acknowledge(next: number): void {
    const wasFull = this.isFull;
    for (const segment of this.#unacknowledged) {
      if (segment.sequence >= next) break;
      this.#unacknowledged.delete(segment);
      this.#lost.delete(segment);
      this.#bufferedBytes -= sizeOf(segment.content);
    }
    if (this.#retries > 0 || this.#lost.size === 0) {
      this.#retries = 0;
      this.#retryingMs = 0;
      this.#retransmission?.cancel();
      this.#retransmission = null;
      this.#scheduleRetransmission();
    }
    if (wasFull && !this.isFull) this.#owner.drained();
  }

  /** The segment, or the answer to it, was lost. */
  lost(segment: Segment): void {
    if (this.#unacknowledged.has(segment)) this.#lost.add(segment);
    this.#scheduleRetransmission();
  }

  stop(): void {
    this.#retransmission?.cancel();
    this.#windowProbe?.cancel();
    this.#unsent.clear();
    this.#unacknowledged.clear();
    this.#lost.clear();
  }

  #flush(): void {
    if (!this.#isOpen) return;
    for (const content of this.#unsent) {
      if (sizeOf(content) > this.#windowBytes) break;
      this.#windowBytes -= sizeOf(content);
      this.#unsent.delete(content);
      this.sendNow(content);
    }
    if (this.#unsent.size === 0) return;
    // A peer that has vanished never opens its window.
    this.#windowProbe ??= this.#after(WINDOW_PROBE_MS, () => {
      this.#windowProbe = null;
      if (this.#unsent.size > 0) this.#blockedMs += WINDOW_PROBE_MS;
      if (this.userTimeoutMs > 0 && this.#blockedMs > this.userTimeoutMs) this.#owner.timedOut();
      if (this.#unsent.size > 0 && this.#unacknowledged.size === 0) this.sendNow({ kind: 'probe' });
      this.#flush();
    });
  }

  #scheduleRetransmission(): void {
    if (this.#lost.size === 0 || this.#retransmission !== null) return;
    const { firstMs, count } = this.#isOpen ? DATA_RETRIES : SYN_RETRIES;
    const leftMs = Math.max(0, (this.userTimeoutMs || Number.POSITIVE_INFINITY) - this.#retryingMs);
    const delayMs = Math.min(BACKOFF_MS_MAX, firstMs * 2 ** this.#retries, leftMs);
    const isLast = this.userTimeoutMs > 0 ? delayMs === leftMs : this.#retries >= count;
    this.#retransmission = this.#after(delayMs, () => {
      this.#retransmission = null;
      const segments = [...this.#lost];
      this.#lost.clear();
      this.#retries++;
      this.#retryingMs += delayMs;
      if (isLast) this.#owner.timedOut();
      else for (const segment of segments) this.#owner.transmit(segment, true);
    });
  }

  #after(delayMs: number, callback: () => void): ClockTimer {
    return scheduleForHarness(this.#scheduler, durationNs(delayMs), callback);
  }
}

export function sizeOf(content: Content): number {
  return content.kind === 'data' ? content.bytes.length : 0;
}
