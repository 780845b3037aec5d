// Names HTTP/1 requests, and matches responses to them.

import type { ReplyStatus } from '../../abilities/points.ts';
import { errorReply } from '../../http/error-reply.ts';
import { closesAfter, HttpFramer, type HttpHead } from '../../http/framing.ts';
import type { Rejection } from '../decoder.ts';
import { pathPattern } from './names.ts';
import {
  type Call,
  createCall,
  giveUp,
  label,
  other,
  type Parser,
  reply,
  request,
  type Span,
  WINDOW_BYTES,
} from './parser.ts';

const READS: readonly string[] = ['GET', 'HEAD', 'OPTIONS', 'PROPFIND', 'QUERY'];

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
      if (frame.type === 'head') this.head = frame.head;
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
    if (!hasEnded && !head.headers.has('expect') && data.length < WINDOW_BYTES) return null;
    const [method = '', target = ''] = head.start;
    if (method === 'CONNECT') giveUp('tunnel');
    const closes = closesAfter(head);
    const reject = (): Rejection => {
      this.#pending = this.#pending.filter((pending) => pending !== call);
      const options = { isHead: method === 'HEAD', closes };
      return { toCaller: errorReply({ status: 503, when: 'before' }, options), closes };
    };
    const name = label(READS.includes(method) ? 'read' : 'write', method, pathPattern(target));
    const call = createCall('http', name, { reject: hasEnded ? reject : null });
    this.#pending.push(call);
    this.#reportedRequest = head;
    return request(this.#requests.takeLength(), call);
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
    return reply(length, this.#pending.shift(), statusOf(code, call));
  }
}

/** Such a body lasts as long as the connection, so the head counts as the reply. */
function isOpenEnded({ headers }: HttpHead): boolean {
  if (headers.has('content-length')) return false;
  return (
    !headers.has('transfer-encoding') || /event-stream/i.test(headers.get('content-type') ?? '')
  );
}

function statusOf(code: number, { role }: Call): ReplyStatus {
  if (code >= 400) return 'error';
  return role === 'read' && (code === 204 || code === 304) ? 'empty' : 'ok';
}
