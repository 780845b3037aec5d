// Buffers a connection's bytes for a parser, and cuts them into the pieces that it describes.

import type { Decoder, Piece } from '../decoder.ts';
import { OpaqueParser } from './opaque.ts';
import {
  type Call,
  giveUp,
  NO_BYTES,
  other,
  type Parser,
  type Side,
  type Span,
  WINDOW_BYTES,
} from './parser.ts';

const UNANSWERED_MAX = 50_000;

/** One direction of the connection. */
class Stream {
  /** The bytes that no span has covered. */
  data: Buffer = NO_BYTES;
  /** How many of them `flush` has passed on. The parser still needs them. */
  flushed = 0;
  /** The part of a long message that has not arrived. */
  rest: Span | null = null;
  /** The free bytes after `data`, which keep the cost of many small chunks linear. */
  #spare = 0;

  append(chunk: Buffer): void {
    const held = this.data.length;
    if (held === 0) {
      [this.data, this.#spare] = [chunk, 0];
      return;
    }
    if (this.#spare < chunk.length) {
      this.#spare = held + chunk.length;
      this.data = Buffer.concat([this.data], held + this.#spare);
    }
    this.data = Buffer.from(this.data.buffer, this.data.byteOffset, held + chunk.length);
    this.#spare -= chunk.copy(this.data, held);
  }

  /** Removes `length` bytes, and returns those that have not been passed on. */
  take(length: number): Buffer {
    const bytes = this.data.subarray(this.flushed, length);
    this.data = length < this.data.length ? this.data.subarray(length) : NO_BYTES;
    this.flushed = Math.max(0, this.flushed - length);
    return bytes;
  }
}

export class StreamDecoder implements Decoder {
  readonly #streams: Readonly<Record<Side, Stream>> = {
    caller: new Stream(),
    callee: new Stream(),
  };
  readonly #unanswered = new Set<Call>();
  /** The rejected calls whose replies the parser has yet to rewrite. */
  readonly #substituted = new Set<Call>();
  #parser: Parser;

  constructor(parser: Parser) {
    this.#parser = parser;
  }

  push(from: Side, chunk: Buffer): readonly Piece[] {
    const stream = this.#streams[from];
    const pieces: Piece[] = [];
    stream.append(chunk);
    while (stream.data.length > 0) {
      const spans = stream.rest ?? this.#parse(from, stream.data.subarray(0, WINDOW_BYTES));
      if (spans === null) break;
      stream.rest = null;
      if (from === 'callee' && this.#substituted.size > 0 && this.#parser instanceof OpaqueParser) {
        // The substitute's reply can no longer be found, and would pass for a success.
        stream.take(stream.data.length);
        break;
      }
      for (const span of 'type' in spans ? [spans] : spans) pieces.push(this.#cut(stream, span));
    }
    return pieces;
  }

  isWaiting(from: Side): boolean {
    // The start of a substitute's reply must not reach the caller, because it may report success.
    if (from === 'callee' && this.#substituted.size > 0) return false;
    return this.#streams[from].data.length > this.#streams[from].flushed;
  }

  flush(from: Side): readonly Piece[] {
    if (!this.isWaiting(from)) return [];
    const stream = this.#streams[from];
    const bytes = stream.data.subarray(stream.flushed);
    stream.flushed = stream.data.length;
    return [{ type: 'other', bytes }];
  }

  #parse(from: Side, data: Buffer): Span | readonly Span[] | null {
    try {
      if (this.#unanswered.size > UNANSWERED_MAX && !(this.#parser instanceof OpaqueParser))
        giveUp('too many pipelined requests');
      const spans = this.#parser[from](data);
      return spans === null && data.length === WINDOW_BYTES ? giveUp('header too long') : spans;
    } catch {
      this.#parser = new OpaqueParser(this.#unanswered);
      return this.#parser[from](data);
    }
  }

  #cut(stream: Stream, span: Span): Piece {
    const missing = span.length - stream.data.length;
    const { flushed } = stream;
    const isWhole = flushed === 0 && span.length <= WINDOW_BYTES;
    const original = stream.take(span.length);
    const bytes = (isWhole ? span.replacement : undefined) ?? original;
    if (missing > 0)
      stream.rest = span.type === 'reply' ? { ...span, length: missing } : other(missing);
    if (span.type === 'other') return { type: 'other', bytes };
    if (span.type === 'tls') return { type: 'tls', bytes, handshakeAt: span.handshakeAt - flushed };
    const { call } = span;
    if (span.type === 'refusal') {
      this.#substituted.delete(call);
      return { type: 'refusal', bytes: NO_BYTES, call, request: span.request };
    }
    if (span.type === 'request') {
      call.canFail &&= isWhole;
      call.canTurnReadOnly &&= isWhole;
      if (!isWhole) call.tlsOfferBy = undefined;
      // The part beyond the window may contain a commit.
      call.isInTransaction &&= span.length <= WINDOW_BYTES;
      this.#track(call);
      return { type: 'request', bytes, call };
    }
    if (missing > 0 || span.status === undefined) return { type: 'reply', bytes, call };
    this.#unanswered.delete(call);
    this.#substituted.delete(call);
    return { type: 'reply', bytes, call, status: span.status };
  }

  #track(call: Call): void {
    if (!call.hasReply) return;
    this.#unanswered.add(call);
    const { reject } = call;
    call.reject = (error) => {
      // Later bytes may have made the parser give up. It would then not rewrite the reply.
      const rejection = this.#parser instanceof OpaqueParser ? { closes: true } : reject(error);
      if (rejection.toCallee === undefined) this.#unanswered.delete(call);
      else this.#substituted.add(call);
      return rejection;
    };
  }
}
