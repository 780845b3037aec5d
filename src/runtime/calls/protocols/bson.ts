// The little of BSON that naming and failing MongoDB's commands needs. Unlike a full library, it
// reads the start of a document whose end has not arrived.

import { giveUp, readCString } from './parser.ts';

export interface BsonValue {
  readonly type: number;
  readonly bytes: Buffer;
}

export type BsonDocument = ReadonlyMap<string, BsonValue>;
type Writable = BsonValue | string | number | readonly string[];

export const BSON = {
  double: 1,
  string: 2,
  document: 3,
  array: 4,
  regex: 11,
  int32: 16,
  int64: 18,
} as const;
const FIXED_BYTES: Readonly<Record<number, number>> = {
  1: 8,
  6: 0,
  7: 12,
  8: 1,
  9: 8,
  10: 0,
  16: 4,
  17: 8,
  18: 8,
  19: 16,
  127: 0,
  255: 0,
};
/** For the types that start with a length, the bytes that it does not count. */
const UNCOUNTED_BYTES: Readonly<Record<number, number>> = {
  2: 4,
  3: 0,
  4: 0,
  5: 5,
  12: 16,
  13: 4,
  14: 4,
  15: 0,
};

export function readDocument(bytes: Buffer): Map<string, BsonValue> {
  const fields = new Map<string, BsonValue>();
  for (let at = 4; at < bytes.length && bytes[at] !== 0;) {
    const type = bytes[at]!;
    const [name, start] = readCString(bytes, at + 1);
    at = endOfValue(bytes, type, start);
    fields.set(name, { type, bytes: bytes.subarray(start, at) });
  }
  return fields;
}

/** Empty unless the value is a document or an array. */
export function fieldsOf(value: BsonValue | undefined): BsonDocument {
  return value?.type === BSON.document || value?.type === BSON.array
    ? readDocument(value.bytes)
    : new Map();
}

export function textOf(value: BsonValue | undefined): string {
  return value?.type === BSON.string ? readCString(value.bytes, 4)[0] : '';
}

export function numberOf(value: BsonValue | undefined): number | null {
  if (value?.type === BSON.double) return value.bytes.readDoubleLE(0);
  return value?.type === BSON.int32 || value?.type === BSON.int64
    ? value.bytes.readInt32LE(0)
    : null;
}

/** Omits undefined fields. Numbers must be 32-bit integers. */
export function writeDocument(fields: Readonly<Record<string, Writable | undefined>>): Buffer {
  const content = Buffer.concat(
    Object.entries(fields).flatMap(([name, value]) => {
      if (value === undefined) return [];
      const { type, bytes } = toValue(value);
      return [Buffer.of(type), Buffer.from(`${name}\0`), bytes];
    }),
  );
  return Buffer.concat([int32(content.length + 5), content, Buffer.of(0)]);
}

export function int32(value: number): Buffer {
  return Buffer.of(value, value >> 8, value >> 16, value >> 24);
}

function toValue(value: Writable): BsonValue {
  if (typeof value === 'number') return { type: BSON.int32, bytes: int32(value) };
  if (typeof value === 'string') {
    const text = Buffer.from(`${value}\0`);
    return { type: BSON.string, bytes: Buffer.concat([int32(text.length), text]) };
  }
  return 'type' in value
    ? value
    : { type: BSON.array, bytes: writeDocument(Object.fromEntries(value.entries())) };
}

function endOfValue(bytes: Buffer, type: number, start: number): number {
  if (type === BSON.regex) return readCString(bytes, readCString(bytes, start)[1])[1];
  const fixed = FIXED_BYTES[type];
  if (fixed !== undefined) return start + fixed;
  const uncounted = UNCOUNTED_BYTES[type] ?? giveUp('unknown BSON type');
  return start + 4 > bytes.length ? bytes.length : start + bytes.readUInt32LE(start) + uncounted;
}
