// Reads AMQP 0-9-1's frames, and writes those that make a request fail.

import { giveUp, hasArrived, INJECTED, WINDOW_BYTES } from './parser.ts';

export interface Frame {
  readonly type: number;
  readonly channel: number;
  /** As much as has arrived. */
  readonly payload: Buffer;
  readonly end: number;
}

export const FRAME = { method: 1, header: 2, body: 3, heartbeat: 8 } as const;
const FRAME_END = 0xce;
const [CONNECTION, BASIC] = [10, 60];

/** By class id and method id. Most replies are omitted: their id is that of the request plus one. */
const METHODS: Readonly<Record<number, readonly [string, Readonly<Record<number, string>>]>> = {
  10: [
    'connection',
    {
      11: 'start-ok',
      21: 'secure-ok',
      31: 'tune-ok',
      40: 'open',
      50: 'close',
      60: 'blocked',
      61: 'unblocked',
      70: 'update-secret',
    },
  ],
  20: ['channel', { 10: 'open', 20: 'flow', 40: 'close' }],
  40: ['exchange', { 10: 'declare', 20: 'delete', 30: 'bind', 40: 'unbind' }],
  50: ['queue', { 10: 'declare', 20: 'bind', 30: 'purge', 40: 'delete', 50: 'unbind' }],
  60: [
    'basic',
    {
      10: 'qos',
      20: 'consume',
      30: 'cancel',
      40: 'publish',
      50: 'return',
      60: 'deliver',
      70: 'get',
      71: 'get-ok',
      72: 'get-empty',
      80: 'ack',
      90: 'reject',
      100: 'recover-async',
      110: 'recover',
      120: 'nack',
    },
  ],
  85: ['confirm', { 10: 'select' }],
  90: ['tx', { 10: 'select', 20: 'commit', 30: 'rollback' }],
};

/** What RabbitMQ sends when it shuts down, or an operator closes the connection. */
export const FORCED_CLOSE: Buffer = frame(
  FRAME.method,
  0,
  shorts(CONNECTION, 50, 320),
  shortString(`CONNECTION_FORCED - ${INJECTED}`),
  shorts(0, 0),
);

export function readFrame(data: Buffer, start: number): Frame | null {
  if (data.length < start + 7) return null;
  const [type, end] = [data[start]!, start + 8 + data.readUInt32BE(start + 3)];
  if (!Object.values<number>(FRAME).includes(type) || (data[end - 1] ?? FRAME_END) !== FRAME_END)
    giveUp('invalid frame');
  if (!hasArrived(data, end)) return null;
  return {
    type,
    channel: data.readUInt16BE(start + 1),
    payload: data.subarray(start + 7, end - 1),
    end,
  };
}

/** `ok` for the replies that have no entry. */
export function methodOf({ payload }: Frame): string {
  const [group, methods] = METHODS[payload.readUInt16BE(0)] ?? giveUp('unknown class');
  const method = methods[payload.readUInt16BE(2)];
  return method === undefined ? 'ok' : `${group}.${method}`;
}

/** Finds the end of a method's content. It is not whole if it is huge, or another frame interrupts. */
export function readContent(data: Buffer, method: Frame): { end: number; isWhole: boolean } | null {
  let [end, missing] = [method.end, Number.POSITIVE_INFINITY];
  while (missing > 0) {
    const next = readFrame(data, end);
    if (next === null && data.length < WINDOW_BYTES) return null;
    const type = end === method.end ? FRAME.header : FRAME.body;
    if (next?.channel !== method.channel || next.type !== type || next.end > data.length)
      return { end, isWhole: false };
    missing =
      type === FRAME.header
        ? Number(next.payload.readBigUInt64BE(4))
        : missing - next.payload.length;
    end = next.end;
  }
  return { end, isWhole: true };
}

/** Reads consecutive short strings, and the byte after them. */
export function readStrings(
  payload: Buffer,
  start: number,
  count: number,
): [texts: string[], flags: number] {
  const texts: string[] = [];
  let at = start;
  while (texts.length < count) {
    const end = at + 1 + payload.readUInt8(at);
    texts.push(payload.toString('latin1', at + 1, end));
    at = end;
  }
  return [texts, payload[at] ?? 0];
}

/** An empty message for a queue that does not exist. The broker counts, confirms and discards it. */
export function unroutablePublish(channel: number): Buffer {
  return Buffer.concat([
    frame(
      FRAME.method,
      channel,
      shorts(BASIC, 40, 0),
      shortString(''),
      shortString(INJECTED),
      Buffer.of(0),
    ),
    frame(FRAME.header, channel, shorts(BASIC), Buffer.alloc(12)),
  ]);
}

export function confirmation(channel: number, tag: number, isAck: boolean): Buffer {
  const fields = Buffer.alloc(9);
  fields.writeBigUInt64BE(BigInt(tag));
  return frame(FRAME.method, channel, shorts(BASIC, isAck ? 80 : 120), fields);
}

function frame(type: number, channel: number, ...parts: readonly Buffer[]): Buffer {
  const payload = Buffer.concat(parts);
  return Buffer.concat([
    Buffer.of(type),
    shorts(channel, 0, payload.length),
    payload,
    Buffer.of(FRAME_END),
  ]);
}

function shorts(...values: readonly number[]): Buffer {
  return Buffer.from(values.flatMap((value) => [value >> 8, value & 0xff]));
}

function shortString(text: string): Buffer {
  return Buffer.concat([Buffer.of(text.length), Buffer.from(text)]);
}
