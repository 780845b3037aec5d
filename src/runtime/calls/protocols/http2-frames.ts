// Reads and writes HTTP/2's frames (RFC 9113).

import { giveUp, hasArrived } from './parser.ts';

export const FRAME = {
  data: 0,
  headers: 1,
  reset: 3,
  settings: 4,
  pushPromise: 5,
  ping: 6,
  windowUpdate: 8,
  continuation: 9,
} as const;
export const FLAG = { ack: 1, endStream: 1, endHeaders: 4, padded: 8, priority: 32 } as const;
export const HEADER_BYTES = 9;

export interface Frame {
  readonly type: number;
  readonly flags: number;
  readonly stream: number;
  /** Including the frame's header and continuations. */
  readonly length: number;
  /** Without padding. For HEADERS and PUSH_PROMISE, the whole header block. */
  readonly payload: Buffer;
}

/** Null until the frame and its continuations have arrived. */
export function readFrame(data: Buffer): Frame | null {
  const first = readSingle(data);
  if (first === null || !hasHeaders(first)) return first;
  const priorityBytes = first.flags & FLAG.priority ? 5 : 0;
  const parts = [first.payload.subarray(first.type === FRAME.pushPromise ? 4 : priorityBytes)];
  let { length, flags } = first;
  while (!(flags & FLAG.endHeaders)) {
    const next = readSingle(data.subarray(length));
    if (next === null) return null;
    if (next.type !== FRAME.continuation) giveUp('interrupted header block');
    parts.push(next.payload);
    length += next.length;
    flags = next.flags;
  }
  return { ...first, length, payload: Buffer.concat(parts) };
}

export function hasHeaders({ type }: Pick<Frame, 'type'>): boolean {
  return type === FRAME.headers || type === FRAME.pushPromise;
}

export function writeFrame(type: number, flags: number, stream: number, payload: Buffer): Buffer {
  return Buffer.concat([
    uint32(payload.length * 256 + type),
    Buffer.of(flags),
    uint32(stream),
    payload,
  ]);
}

export function uint32(value: number): Buffer {
  return Buffer.of(value >> 24, value >> 16, value >> 8, value);
}

function readSingle(data: Buffer): Frame | null {
  if (data.length < HEADER_BYTES) return null;
  const length = HEADER_BYTES + data.readUIntBE(0, 3);
  if (!hasArrived(data, length)) return null;
  const [type, flags] = [data.readUInt8(3), data.readUInt8(4)];
  const isPadded = flags & FLAG.padded && (type === FRAME.data || hasHeaders({ type }));
  const payload = isPadded
    ? data.subarray(HEADER_BYTES + 1, length - data.readUInt8(HEADER_BYTES))
    : data.subarray(HEADER_BYTES, length);
  return { type, flags, stream: data.readUInt32BE(5) & 0x7fffffff, length, payload };
}
