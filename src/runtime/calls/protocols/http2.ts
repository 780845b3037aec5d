// Parses cleartext HTTP/2, including gRPC. Each stream is one call. Its reply counts as complete at
// the first data, so that an endless stream never blocks the others on its connection.

import type { ReplyStatus } from '../../abilities/points.ts';
import type { Rejection } from '../decoder.ts';
import { encodeHeaders, HeaderDecoder } from './hpack.ts';
import { describeRequest, type HttpHeaders, isGrpc, isStream, statusOf } from './http-calls.ts';
import {
  FLAG,
  FRAME,
  type Frame,
  HEADER_BYTES,
  hasHeaders,
  readFrame,
  uint32,
  writeFrame,
} from './http2-frames.ts';
import {
  type Call,
  createCall,
  giveUp,
  INJECTED,
  NO_BYTES,
  other,
  type Parser,
  remember,
  reply,
  request,
  type Span,
} from './parser.ts';

const PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';
const CANCEL = 8;
const UNAVAILABLE = { 'grpc-status': '14', 'grpc-message': INJECTED };
const GRPC_HEAD = { ':status': '200', 'content-type': 'application/grpc' };

interface Stream {
  readonly headers: HttpHeaders;
  /** Absent until the start of a body that belongs to the call has arrived. */
  call?: Call;
  /** The response's status code. */
  code?: number;
}

export function startsHttp2(data: Buffer): boolean | null {
  const start = data.toString('latin1', 0, 4);
  return PREFACE.startsWith(start) && (start.length === 4 || null);
}

/** A server may send its settings before the client's preface arrives. */
export function startsHttp2Server(data: Buffer): boolean | null {
  const expected = [0, 0, data[2], FRAME.settings, 0, 0, 0, 0, 0];
  const isMatch = expected.every((byte, index) => (data[index] ?? byte) === byte);
  return isMatch && (data.length >= HEADER_BYTES || null);
}

export class Http2Parser implements Parser {
  readonly #requestHeaders = new HeaderDecoder();
  readonly #responseHeaders = new HeaderDecoder();
  /** Those without a reply. */
  readonly #streams = new Map<number, Stream>();
  /** The discarded DATA frames, by the payload of the PING that replaced each. */
  readonly #rejected = new Map<string, Frame>();
  #hasStarted = false;
  #lastStream = 0;

  caller(data: Buffer): Span | Span[] | null {
    if (!this.#hasStarted) {
      if (!PREFACE.startsWith(data.toString('latin1', 0, PREFACE.length))) giveUp('no preface');
      this.#hasStarted = data.length >= PREFACE.length;
      return this.#hasStarted ? other(PREFACE.length) : null;
    }
    const frame = readFrame(data);
    if (frame === null) return null;
    if (frame.type === FRAME.headers) return this.#open(frame, data.subarray(frame.length));
    const stream = this.#streams.get(frame.stream);
    if (stream === undefined) return other(frame.length);
    if (frame.type === FRAME.reset)
      return [other(frame.length), this.#finish(frame.stream, 0, 'error')];
    return frame.type === FRAME.data && stream.call === undefined
      ? this.#start(stream, frame.length, frame)
      : other(frame.length);
  }

  callee(data: Buffer): Span | null {
    const frame = readFrame(data);
    if (frame === null) return null;
    const { type, length, stream: id } = frame;
    if (type === FRAME.ping && frame.flags & FLAG.ack) return this.#readPingAck(frame);
    const headers = hasHeaders(frame)
      ? this.#responseHeaders.decode(frame.payload)
      : new Map<string, string>();
    const stream = this.#streams.get(id);
    if (type === FRAME.reset) return this.#finish(id, length, 'error');
    if (stream === undefined || (type !== FRAME.headers && type !== FRAME.data))
      return other(length);
    const code = stream.code ?? Number(headers.get(':status'));
    if (code < 200) return other(length);
    stream.code = code;
    // A gRPC server may send its headers long before it has a result.
    if (type === FRAME.headers && !(frame.flags & FLAG.endStream) && !isStream(headers))
      return isGrpc(headers) ? other(length) : reply(length, stream.call);
    const hasFailed = (headers.get('grpc-status') ?? '0') !== '0';
    return this.#finish(id, length, hasFailed ? 'error' : statusOf(code, stream.call?.role));
  }

  #open(frame: Frame, rest: Buffer): Span {
    const headers = this.#requestHeaders.decode(frame.payload);
    const isTrailer = frame.stream <= this.#lastStream;
    if (isTrailer) return other(frame.length);
    this.#lastStream = frame.stream;
    const stream: Stream = { headers };
    remember(this.#streams, frame.stream, stream);
    const needsBody = /grpc|json|graphql/i.test(headers.get('content-type') ?? '');
    if (frame.flags & FLAG.endStream || !needsBody) return this.#start(stream, frame.length);
    // Unlike a gRPC server, others may act on the headers alone, so those wait too if possible.
    const next = isGrpc(headers) ? null : readFrame(rest);
    return next?.type === FRAME.data && next.stream === frame.stream
      ? this.#start(stream, frame.length + next.length, next)
      : other(frame.length);
  }

  #start(stream: Stream, length: number, data?: Frame): Span {
    const { headers } = stream;
    const [method = '', target = ''] = [headers.get(':method'), headers.get(':path')];
    const name = describeRequest({ method, target, headers, body: data?.payload ?? NO_BYTES });
    const canFail = isGrpc(headers) && data !== undefined && data.payload.length > 0;
    const reject = canFail ? () => this.#reject(data) : null;
    stream.call = createCall('http2', name, { reject });
    stream.call.compressedText = () => [...headers.values()].join('\n');
    return request(length, stream.call);
  }

  /** The server does not answer a reset, so a PING provides the reply that becomes the error. */
  #reject(data: Frame): Rejection {
    const token = Buffer.concat([Buffer.from('ordl'), uint32(data.stream)]);
    this.#rejected.set(token.toString('hex'), data);
    const reset = writeFrame(FRAME.reset, 0, data.stream, uint32(CANCEL));
    return { toCallee: Buffer.concat([reset, writeFrame(FRAME.ping, 0, 0, token)]) };
  }

  #readPingAck({ payload, length }: Frame): Span {
    const data = this.#rejected.get(payload.toString('hex'));
    if (data === undefined) return other(length);
    this.#rejected.delete(payload.toString('hex'));
    // The client has counted the discarded bytes against the connection's window.
    const frames = [writeFrame(FRAME.windowUpdate, 0, 0, uint32(data.length - HEADER_BYTES))];
    const stream = this.#streams.get(data.stream);
    if (stream !== undefined) {
      const block = encodeHeaders({ ...(stream.code === undefined && GRPC_HEAD), ...UNAVAILABLE });
      frames.push(writeFrame(FRAME.headers, FLAG.endStream | FLAG.endHeaders, data.stream, block));
    }
    return { ...this.#finish(data.stream, length, 'error'), replacement: Buffer.concat(frames) };
  }

  #finish(id: number, length: number, status: ReplyStatus): Span {
    const call = this.#streams.get(id)?.call;
    this.#streams.delete(id);
    return reply(length, call, status);
  }
}
