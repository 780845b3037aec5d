// Counts the HTTP requests on one connection, and answers those that a fault hits. All other bytes
// pass unchanged.

import type { HttpError } from '../abilities/exchanges.ts';
import type { LinkExchanges } from '../links/link-exchanges.ts';
import { CONTINUE, errorReply } from './error-reply.ts';
import { closesAfter, type Frame, HttpFramer, type HttpHead } from './framing.ts';

export interface HttpTapParts {
  readonly exchanges: LinkExchanges;
  /** Sends bytes to the caller as if the callee had, and then the end of the stream if `closes`. */
  readonly answer: (bytes: Uint8Array, closes: boolean) => void;
  /** Resets both ends. */
  readonly abort: () => void;
}

interface Request {
  readonly isHead: boolean;
  readonly closes: boolean;
}

/** One direction of the connection. */
interface Stream {
  readonly framer: HttpFramer;
  /** The parts of the current head that have not been passed on. */
  readonly held: Buffer[];
  /** A part of the current head has been passed on, so it is too late to replace the message. */
  isCommitted: boolean;
  /** The current message is discarded. */
  isReplaced: boolean;
}

const PIPELINED_MAX = 10_000;

export class HttpTap {
  readonly #parts: HttpTapParts;
  /** The delivered requests whose responses have not ended. */
  readonly #pending: Request[] = [];
  readonly #requests: Stream = streamOf(new HttpFramer('request'));
  readonly #responses: Stream = streamOf(
    new HttpFramer('response', () => this.#pending[0]?.isHead === true),
  );
  /** The reply that is due at the end of a discarded request. */
  #due: (Request & { readonly error: HttpError }) | null = null;
  #isInterim = false;
  #isOpaque = false;

  constructor(parts: HttpTapParts) {
    this.#parts = parts;
  }

  /** Returns the bytes to pass on in place of `chunk`. */
  filter(from: 'caller' | 'callee', chunk: Uint8Array): Uint8Array {
    const stream = from === 'caller' ? this.#requests : this.#responses;
    if (from === 'callee' && this.#pending.length === 0) this.#stopParsing();
    if (this.#isOpaque && stream.held.length === 0) return chunk;
    const output: Buffer[] = [];
    const bytes = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length);
    for (const frame of stream.framer.push(bytes)) this.#take(stream, frame, output);
    // Another protocol might wait for a reply to the held bytes.
    const mayHold = this.#requests.framer.isHttp && this.#parts.exchanges.has('http-error');
    if (!mayHold && stream.held.length > 0) {
      output.push(release(stream));
      stream.isCommitted = true;
    }
    const result = Buffer.concat(output);
    return result.equals(bytes) ? chunk : result;
  }

  #take(stream: Stream, frame: Frame, output: Buffer[]): void {
    if (frame.type === 'opaque') this.#stopParsing();
    if (frame.type === 'end') this.#endMessage(stream);
    else if (stream.isReplaced) return;
    else if (frame.type !== 'head' || this.#isOpaque) output.push(release(stream), frame.bytes);
    else {
      stream.held.push(frame.bytes);
      if (frame.head === null) return;
      const replacement =
        stream === this.#requests ? this.#onRequest(frame.head) : this.#onResponse(frame.head);
      const original = release(stream);
      stream.isReplaced = replacement !== null;
      output.push(replacement ?? original);
    }
  }

  /** Returns what replaces the request, or null to pass it on. */
  #onRequest(head: HttpHead): Buffer | null {
    const { exchanges, answer } = this.#parts;
    const [method] = head.start;
    if (method === 'CONNECT' || this.#pending.length >= PIPELINED_MAX) {
      this.#stopParsing();
      return null;
    }
    exchanges.calls.requests++;
    const request = { isHead: method === 'HEAD', closes: closesAfter(head) };
    // An error must not overtake the response to an earlier, pipelined request.
    const isEligible = !this.#requests.isCommitted && this.#pending.length === 0;
    const error = isEligible ? exchanges.chooseError('before') : null;
    if (error === null) {
      this.#pending.push(request);
      return null;
    }
    this.#due = { ...request, error };
    if (head.headers.get('expect')?.toLowerCase() === '100-continue') answer(CONTINUE, false);
    return Buffer.alloc(0);
  }

  /** Returns what replaces the response, or null to pass it on. */
  #onResponse(head: HttpHead): Buffer | null {
    const { exchanges } = this.#parts;
    const [request] = this.#pending;
    const status = Number(head.start[1]);
    this.#isInterim = status < 200;
    if (status === 101 || request === undefined) this.#stopParsing();
    if (status === 501) exchanges.calls.notImplemented++;
    if (request === undefined || this.#isInterim || this.#responses.isCommitted) return null;
    const error = exchanges.chooseError('after');
    if (error === null) return null;
    // The next request would wait behind a discarded stream, which may never end.
    const closes = request.closes || closesAfter(head) || !head.headers.has('content-length');
    return errorReply(error, { ...request, closes });
  }

  #endMessage(stream: Stream): void {
    stream.isCommitted = false;
    stream.isReplaced = false;
    if (stream === this.#responses) {
      if (!this.#isInterim) this.#pending.shift();
    } else if (this.#due !== null) {
      const due = this.#due;
      this.#due = null;
      this.#parts.answer(errorReply(due.error, due), due.closes);
    }
  }

  #stopParsing(): void {
    if (this.#isOpaque) return;
    this.#isOpaque = true;
    // A byte stream cannot continue after a gap.
    if (this.#requests.isReplaced || this.#responses.isReplaced) this.#parts.abort();
  }
}

function streamOf(framer: HttpFramer): Stream {
  return { framer, held: [], isCommitted: false, isReplaced: false };
}

function release({ held }: Stream): Buffer {
  return Buffer.concat(held.splice(0));
}
