// Decodes a connection to a database, for the faults that depend on its protocol. Until
// one of them hits the connection, all bytes pass unchanged and at once.

import type { Protocol } from '../abilities/points.ts';
import type { DecodedCall, Decoder, Piece } from '../calls/decoder.ts';
import { createDecoder } from '../calls/protocols/detect.ts';
import type { ExchangeHit, LinkExchanges } from './link-exchanges.ts';

const DECODED: readonly Protocol[] = ['postgresql', 'mysql', 'redis', 'mongodb'];

export interface DatabaseTapParts {
  readonly exchanges: LinkExchanges;
  /** Resets both ends. */
  readonly drop: () => void;
  /** Sends data to the callee in the caller's name. */
  readonly toCallee: (bytes: Uint8Array) => void;
}

export interface FilteredReplies {
  readonly bytes: Uint8Array;
  /** Set if the connection must be closed after these bytes. */
  readonly cut?: ExchangeHit;
}

export class DatabaseTap {
  readonly #parts: DatabaseTapParts;
  readonly #unanswered = new Set<DecodedCall>();
  /** Null once there is nothing left to decode. */
  #decoder: Decoder | null = createDecoder();
  #isReadOnly = false;
  /** Null once it is withdrawn. */
  #hit: ExchangeHit<'read-only'> | null = null;
  #cancel: () => void = () => undefined;

  constructor(parts: DatabaseTapParts) {
    this.#parts = parts;
  }

  /** Returns the bytes that the callee receives in place of `chunk`. */
  requests(chunk: Uint8Array): Uint8Array {
    const output: Buffer[] = [];
    for (const piece of this.#decode('caller', chunk)) {
      const bytes = piece.type === 'request' ? this.#request(piece.call, piece.bytes) : piece.bytes;
      if (bytes === undefined) {
        this.#parts.drop();
        return chunk.subarray(0, 0);
      }
      output.push(bytes);
    }
    return this.#isReadOnly ? Buffer.concat(output) : chunk;
  }

  /** `mayCut` is false while another fault affects the connection. */
  replies(chunk: Uint8Array, mayCut: boolean): FilteredReplies {
    const output: Buffer[] = [];
    for (const piece of this.#decode('callee', chunk)) {
      output.push(piece.bytes);
      if (piece.type === 'refusal') {
        this.#hit?.withdraw();
        this.#hit = null;
        this.#parts.toCallee(piece.request);
      }
      if (piece.type !== 'reply' || piece.status === undefined) continue;
      this.#unanswered.delete(piece.call);
      if (!mayCut || this.#unanswered.size === 0) continue;
      const cut = this.#parts.exchanges.chooseAmong(['partial-reply']);
      if (cut !== null) return { bytes: Buffer.concat(output), cut };
    }
    return { bytes: this.#isReadOnly ? Buffer.concat(output) : chunk };
  }

  close(): void {
    this.#cancel();
  }

  #decode(from: 'caller' | 'callee', chunk: Uint8Array): readonly Piece[] {
    const decoder = this.#decoder;
    if (decoder === null) return [];
    const bytes = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length);
    return [...decoder.push(from, bytes), ...decoder.flush(from)];
  }

  /** Returns what the callee receives; undefined if the connection cannot continue. */
  #request(call: DecodedCall, bytes: Buffer): Buffer | undefined {
    const isForeign = !DECODED.includes(call.protocol);
    if (isForeign && !this.#isReadOnly) this.#decoder = null;
    if (call.hasReply) this.#unanswered.add(call);
    const isRefused = call.canTurnReadOnly === true && this.#refusesWrites();
    return isRefused ? call.reject('read-only').toCallee : bytes;
  }

  #refusesWrites(): boolean {
    if (this.#isReadOnly) return true;
    const hit = this.#parts.exchanges.chooseAmong(['read-only']);
    if (hit === null) return false;
    this.#isReadOnly = true;
    this.#hit = hit;
    this.#cancel = hit.onHeal(this.#parts.drop);
    return true;
  }
}
