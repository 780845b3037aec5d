// Parses HTTP/1 requests, and matches responses to them.

import { errorReply } from '../../http/error-reply.ts';
import { closesAfter, HttpFramer, type HttpHead } from '../../http/framing.ts';
import type { Rejection } from '../decoder.ts';
import { describeRequest, isStream, statusOf } from './http-calls.ts';
import {
  type Call,
  createCall,
  giveUp,
  NO_BYTES,
  other,
  type Parser,
  reply,
  request,
  type Span,
  WINDOW_BYTES,
} from './parser.ts';

export function startsHttp(data: Buffer): boolean | null {
  const start = data.toString('latin1', 0, 32);
  if (/^[A-Z]{3,16} [/*h]/.test(start)) return true;
  return /^[A-Z]{1,16} ?$/.test(start) ? null : false;
}

/** Reads one message at a time. */
class MessageReader {
  readonly #framer: HttpFramer;
  /** Of the current message, once it is complete. */
  head: HttpHead | null = null;
  hasEnded = false;
  /** Where the body starts, until the first `takeLength` of a message. */
  headLength = 0;
  /** The bytes that the framer has seen, and that no span covers yet. */
  #length = 0;

  constructor(framer: HttpFramer) {
    this.#framer = framer;
  }

  read(data: Buffer): void {
    if (this.hasEnded) [this.head, this.hasEnded] = [null, false];
    for (const frame of this.#framer.push(data.subarray(this.#length))) {
      if (frame.type === 'opaque') giveUp('not HTTP/1');
      if (frame.type === 'end') {
        this.hasEnded = true;
        return;
      }
      this.#length += frame.bytes.length;
      if (frame.type === 'head') [this.head, this.headLength] = [frame.head, this.#length];
    }
  }

  takeLength(): number {
    const length = this.#length;
    this.#length = 0;
    return length;
  }
}

export class HttpParser implements Parser {
  #pending: Call[] = [];
  readonly #requests = new MessageReader(new HttpFramer('request'));
  readonly #responses = new MessageReader(
    new HttpFramer('response', () => this.#pending[0]?.name.startsWith('HEAD ') === true),
  );
  /** The last request and response that were reported. The rest of their bodies is `other`. */
  #reportedRequest: HttpHead | null = null;
  #reportedResponse: HttpHead | null = null;

  caller(data: Buffer): Span | null {
    this.#requests.read(data);
    const { head, hasEnded } = this.#requests;
    if (head === null) return null;
    if (head === this.#reportedRequest) return other(this.#requests.takeLength());
    const { headers } = head;
    if (!hasEnded && !headers.has('expect') && !isStream(headers) && data.length < WINDOW_BYTES)
      return null;
    const [method = '', target = ''] = head.start;
    if (method === 'CONNECT') giveUp('tunnel');
    const closes = closesAfter(head);
    const reject = (): Rejection => {
      this.#pending = this.#pending.filter((pending) => pending !== call);
      const options = { isHead: method === 'HEAD', closes };
      return { toCaller: errorReply({ status: 503, when: 'before' }, options), closes };
    };
    const length = this.#requests.takeLength();
    const sent = hasEnded ? data.subarray(this.#requests.headLength, length) : NO_BYTES;
    const body = headers.has('transfer-encoding') ? joinChunks(sent) : sent;
    const name = describeRequest({ method, target, headers, body });
    const call = createCall('http', name, { reject: hasEnded ? reject : null });
    this.#pending.push(call);
    this.#reportedRequest = head;
    return request(length, call);
  }

  callee(data: Buffer): Span | null {
    this.#responses.read(data);
    const { head, hasEnded } = this.#responses;
    if (head === null) return null;
    const [code, length] = [Number(head.start[1]), this.#responses.takeLength()];
    if (code === 101) giveUp('upgrade');
    if (code < 200 || head === this.#reportedResponse) return other(length);
    const call = this.#pending[0] ?? giveUp('response without a request');
    if (!hasEnded && !isOpenEnded(head)) return reply(length, call);
    this.#reportedResponse = head;
    return reply(length, this.#pending.shift(), statusOf(code, call.role));
  }
}

/** Such a body lasts as long as the connection, so the head counts as the reply. */
function isOpenEnded({ headers }: HttpHead): boolean {
  return isStream(headers) || !(headers.has('content-length') || headers.has('transfer-encoding'));
}

function joinChunks(body: Buffer): Buffer {
  const chunks: Buffer[] = [];
  for (let at = 0; at < body.length;) {
    const start = body.indexOf('\n', at) + 1;
    const size = Number.parseInt(body.toString('latin1', at, start), 16);
    if (!(size > 0)) break;
    chunks.push(body.subarray(start, start + size));
    at = start + size + '\r\n'.length;
  }
  return Buffer.concat(chunks);
}
