// Parses AMQP 0-9-1 with RabbitMQ's extensions. Each channel has its own sequence of replies.

import { shortHash } from '../../../base/short-hash.ts';
import type { Rejection } from '../decoder.ts';
import {
  confirmation,
  FORCED_CLOSE,
  FRAME,
  type Frame,
  methodOf,
  readContent,
  readFrame,
  readStrings,
  unroutablePublish,
} from './amqp-frames.ts';
import { keyPattern } from './names.ts';
import {
  type Call,
  CONNECT,
  createCall,
  type Label,
  label,
  other,
  type Parser,
  remember,
  reply,
  request,
  type Span,
} from './parser.ts';

const PROTOCOL_HEADER = 'AMQP\0\0\x09\x01';
const HANDSHAKE = /^connection\.(start-ok|secure-ok|open)$/;
const ONE_WAY = /^basic\.(ack|nack|reject|recover-async)$/;
const UNSOLICITED = /^(connection\.(un)?blocked|channel\.flow|basic\.(return|cancel))$/;
/** Offsets in a method's payload: its first argument, and the first after a reserved field. */
const [ARGUMENTS, AFTER_RESERVED] = [4, 6];

/** Where a method's strings start, their number, and the no-wait bit in the byte after them. */
const LAYOUTS: Readonly<Record<string, readonly [start: number, strings: number, noWait: number]>> =
  {
    'exchange.declare': [AFTER_RESERVED, 2, 16],
    'exchange.delete': [AFTER_RESERVED, 1, 2],
    'exchange.bind': [AFTER_RESERVED, 3, 1],
    'exchange.unbind': [AFTER_RESERVED, 3, 1],
    'queue.declare': [AFTER_RESERVED, 1, 16],
    'queue.bind': [AFTER_RESERVED, 3, 1],
    'queue.unbind': [AFTER_RESERVED, 3, 0],
    'queue.purge': [AFTER_RESERVED, 1, 1],
    'queue.delete': [AFTER_RESERVED, 1, 4],
    'basic.consume': [AFTER_RESERVED, 2, 8],
    'basic.get': [AFTER_RESERVED, 1, 0],
    'basic.cancel': [ARGUMENTS, 1, 1],
    'confirm.select': [ARGUMENTS, 0, 1],
  };

interface Publish {
  readonly call: Call;
  isRejected: boolean;
}

interface Channel {
  /** `queue` is set for `basic.consume`, whose reply has the consumer's tag. */
  readonly pending: { readonly call: Call; readonly queue?: string | undefined }[];
  /** By delivery tag, in ascending order. */
  readonly unconfirmed: Map<number, Publish>;
  /** Null without publisher confirms. */
  nextTag: number | null;
}

export function startsAmqp(data: Buffer): boolean | null {
  const start = data.toString('latin1', 0, PROTOCOL_HEADER.length);
  return start === PROTOCOL_HEADER || (PROTOCOL_HEADER.startsWith(start) ? null : false);
}

export class AmqpParser implements Parser {
  readonly #channels = new Map<number, Channel>();
  /** By channel number and consumer tag. */
  readonly #queues = new Map<string, string>();
  #hasStarted = false;

  caller(data: Buffer): Span | null {
    if (!this.#hasStarted) {
      this.#hasStarted = true;
      const call = createCall('amqp', CONNECT);
      this.#channel(0).pending.push({ call });
      return request(PROTOCOL_HEADER.length, call);
    }
    const frame = readFrame(data, 0);
    if (frame === null) return null;
    if (frame.type !== FRAME.method) return other(frame.end);
    const method = methodOf(frame);
    if (method === 'ok' || method === 'connection.tune-ok') return other(frame.end);
    return method === 'basic.publish'
      ? this.#readPublish(data, frame)
      : this.#readRequest(method, frame);
  }

  callee(data: Buffer): Span | Span[] | null {
    const frame = readFrame(data, 0);
    if (frame === null) return null;
    if (frame.type !== FRAME.method) return other(frame.end);
    const method = methodOf(frame);
    const end = /^basic\.(deliver|get-ok)$/.test(method)
      ? readContent(data, frame)?.end
      : frame.end;
    if (end === undefined) return null;
    if (UNSOLICITED.test(method)) return other(end);
    if (method === 'basic.ack' || method === 'basic.nack')
      return this.#confirm(frame, method === 'basic.ack');
    if (method.endsWith('.close')) return [...this.#abandon(frame.channel), other(end)];
    if (method === 'basic.deliver')
      return request(
        end,
        createCall('amqp', label('delivery', method, this.#queues.get(consumerOf(frame)) ?? '')),
      );
    const { call, queue } = this.#channel(frame.channel).pending.shift() ?? {};
    if (queue !== undefined) remember(this.#queues, consumerOf(frame), queue);
    const abandoned = call?.name === 'channel.close' ? this.#abandon(frame.channel) : [];
    return [...abandoned, reply(end, call, method === 'basic.get-empty' ? 'empty' : 'ok')];
  }

  #channel(number: number): Channel {
    const channel = this.#channels.get(number) ?? {
      pending: [],
      unconfirmed: new Map(),
      nextTag: null,
    };
    this.#channels.set(number, channel);
    return channel;
  }

  #readRequest(method: string, frame: Frame): Span {
    // The broker ignored the requests that crossed its `channel.close`.
    if (method === 'channel.open') this.#channels.delete(frame.channel);
    const channel = this.#channel(frame.channel);
    const [start, count, noWait] = LAYOUTS[method] ?? [ARGUMENTS, 0, 0];
    const [[first = '', consumerTag], flags] = readStrings(frame.payload, start, count);
    const subject = start === AFTER_RESERVED ? namePattern(first) : '';
    const name = HANDSHAKE.test(method) ? CONNECT : label(roleOf(method), method, subject);
    const hasReply = !ONE_WAY.test(method) && (flags & noWait) === 0;
    const canFail = hasReply && /read|write|commit/.test(name.role);
    const reject = (): Rejection => ({ toCaller: FORCED_CLOSE, closes: true });
    const call = createCall('amqp', name, { hasReply, reject: canFail ? reject : null });
    const queue = method === 'basic.consume' ? subject : undefined;
    if (hasReply) channel.pending.push({ call, queue });
    else if (queue !== undefined) remember(this.#queues, `${frame.channel} ${consumerTag}`, queue);
    if (method === 'confirm.select') channel.nextTag ??= 1;
    return request(frame.end, call);
  }

  #readPublish(data: Buffer, frame: Frame): Span | null {
    const content = readContent(data, frame);
    if (content === null) return null;
    const number = frame.channel;
    const channel = this.#channel(number);
    const [exchange = '', routingKey = ''] = readStrings(frame.payload, AFTER_RESERVED, 2)[0].map(
      namePattern,
    );
    const name = {
      ...label('write', 'basic.publish', exchange || routingKey),
      shape: exchange && shortHash(routingKey),
    };
    if (channel.nextTag === null)
      return request(content.end, createCall('amqp', name, { hasReply: false }));
    const reject = (): Rejection => {
      publish.isRejected = true;
      return { toCallee: unroutablePublish(number) };
    };
    const call = createCall('amqp', name, { reject: content.isWhole ? reject : null });
    const publish: Publish = { call, isRejected: false };
    channel.unconfirmed.set(channel.nextTag++, publish);
    return request(content.end, call);
  }

  #confirm({ channel, payload, end }: Frame, isAck: boolean): Span | Span[] {
    const { unconfirmed } = this.#channel(channel);
    const last = Number(payload.readBigUInt64BE(ARGUMENTS));
    const isMultiple = (payload.readUInt8(ARGUMENTS + 8) & 1) !== 0;
    const tags = (isMultiple ? [...unconfirmed.keys()] : [last]).filter(
      (tag) => (tag <= last || last === 0) && unconfirmed.has(tag),
    );
    if (tags.length === 0) return other(end);
    const isRewritten = tags.some((tag) => unconfirmed.get(tag)!.isRejected);
    return tags.map((tag) => {
      const { call, isRejected } = unconfirmed.get(tag)!;
      unconfirmed.delete(tag);
      const isOk = isAck && !isRejected;
      // The bytes come last, so that they wait behind any of these replies that is held.
      const span = reply(tag === tags.at(-1) ? end : 0, call, isOk ? 'ok' : 'error');
      return isRewritten ? { ...span, replacement: confirmation(channel, tag, isOk) } : span;
    });
  }

  /** Fails the unanswered calls of a closed channel. Channel 0 stands for the whole connection. */
  #abandon(closed: number): Span[] {
    return (closed === 0 ? [...this.#channels.keys()] : [closed]).flatMap((number) => {
      const { pending, unconfirmed } = this.#channel(number);
      this.#channels.delete(number);
      return [...pending, ...unconfirmed.values()].map(({ call }) => reply(0, call, 'error'));
    });
  }
}

function roleOf(method: string): Label['role'] {
  if (method === 'tx.select') return 'begin';
  if (method === 'tx.commit') return 'commit';
  if (method === 'tx.rollback') return 'rollback';
  return /^(connection|channel|confirm)\.|^basic\.(qos|cancel)$/.test(method) ? 'session' : 'write';
}

function consumerOf({ channel, payload }: Frame): string {
  return `${channel} ${readStrings(payload, ARGUMENTS, 1)[0][0]}`;
}

function namePattern(name: string): string {
  const generated = /^amq\.(gen-|rabbitmq\.reply-to\.)/.exec(name)?.[0];
  return generated === undefined ? keyPattern(name) : `${generated}{id}`;
}
