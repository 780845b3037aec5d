// Jepsen's `test.jepsen`: a test with its history, as blocks of Fressian. Written after the
// description at the top of jepsen/store/format.clj. Integers are big-endian:
//
//   "JEPSEN"  version: 4 bytes  place of the index: 8  blocks …
//   a block:   length: 8  checksum: 4  type: 2 of 16  data
//   the index: root: 4  (id: 4  place: 8) …
//
// The root is a map whose `history` refers to the block of the operations, which may refer to more.

import { crc32 } from 'node:zlib';
import { InputError } from '../../base/errors.ts';
import type { Json } from '../../base/json.ts';
import { isObject } from '../op-shape.ts';
import type { EventSink } from './event.ts';
import { FressianError, FressianReader } from './fressian.ts';
import { eventOfJepsen } from './jepsen-op.ts';

const MAGIC = 'JEPSEN';
const VERSION_MAX = 1;
const HEADER_BYTES = 28;
const BLOCK = { index: 1, value: 2, partialMap: 3, stream: 4, vector: 5 } as const;
const REFERENCE = 'block-ref';

/** Whether a file that begins with `head` is one of Jepsen's. */
export function isJepsenBinary(head: Buffer): boolean {
  return head.toString('latin1', 0, MAGIC.length) === MAGIC;
}

/** Hands on every operation of the history in `bytes`, and gives their number. */
export function readJepsenBinary(bytes: Buffer, file: string, sink: EventSink): number {
  let count = 0;
  try {
    for (const operation of new Blocks(bytes).history()) {
      // There are no lines: a place is the number of the operation.
      sink.push(eventOfJepsen(operation, { file, line: ++count }));
    }
  } catch (cause) {
    if (!(cause instanceof FressianError) && !(cause instanceof RangeError)) throw cause;
    const message = `${file}: corrupt after ${count} ${count === 1 ? 'operation' : 'operations'}: ${cause.message}`;
    throw new InputError({ message, cause });
  }
  return count;
}

interface Block {
  readonly type: number;
  readonly data: Buffer;
}

class Blocks {
  readonly #bytes: Buffer;
  readonly #places = new Map<number, number>();
  readonly #root: number;
  readonly #visited = new Set<number>();

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
    const version = bytes.readInt32BE(MAGIC.length);
    if (version > VERSION_MAX) throw new FressianError(`version ${version} is not supported`);
    const { data } = this.#blockAt(Number(bytes.readBigInt64BE(MAGIC.length + 4)));
    this.#root = data.readInt32BE(0);
    for (let at = 4; at + 12 <= data.length; at += 12) {
      this.#places.set(data.readInt32BE(at), Number(data.readBigInt64BE(at + 4)));
    }
  }

  *history(): Generator<Json> {
    const { type, data } = this.#block(this.#root);
    const [test = null] = valuesIn(type === BLOCK.partialMap ? data.subarray(4) : data);
    const history = isObject(test) ? test['history'] : undefined;
    if (isObject(history) && typeof history[REFERENCE] === 'number') {
      yield* this.#operationsOf(history[REFERENCE]);
    } else if (Array.isArray(history)) {
      yield* history as readonly Json[];
    } else {
      throw new FressianError('the test has no history');
    }
  }

  *#operationsOf(id: number): Generator<Json> {
    // Blocks that each list the next one twice would take exponential time.
    if (this.#visited.has(id)) throw new FressianError(`block ${id} is used twice`);
    this.#visited.add(id);
    const { type, data } = this.#block(id);
    if (type === BLOCK.stream) yield* valuesIn(data);
    else if (type === BLOCK.vector) {
      for (let at = 16; at + 4 <= data.length; at += 12) {
        yield* this.#operationsOf(data.readInt32BE(at));
      }
    } else {
      // A test that was killed before its first operation has nothing there.
      const [operations = null] = valuesIn(data);
      if (Array.isArray(operations)) yield* operations as readonly Json[];
    }
  }

  #block(id: number): Block {
    const place = this.#places.get(id);
    if (place === undefined) throw new FressianError(`block ${id} does not exist`);
    return this.#blockAt(place);
  }

  #blockAt(place: number): Block {
    const length = Number(this.#bytes.readBigInt64BE(place));
    const block = this.#bytes.subarray(place, place + length);
    if (length < HEADER_BYTES || block.length < length) {
      throw new FressianError('unexpected end of file in a block');
    }
    const data = block.subarray(HEADER_BYTES);
    const header = Buffer.from(block.subarray(0, HEADER_BYTES)).fill(0, 8, 12);
    if (crc32(header, crc32(data)) !== block.readUInt32BE(8)) {
      throw new FressianError('checksum mismatch');
    }
    return { type: block.readInt16BE(12), data };
  }
}

function* valuesIn(data: Buffer): Generator<Json> {
  const reader = new FressianReader(data, valueOfTag);
  while (reader.hasMore) yield reader.value();
}

function valueOfTag(tag: string, parts: readonly Json[]): Json | undefined {
  if (tag === REFERENCE) return { [REFERENCE]: parts[0] as Json };
  if (tag !== 'jepsen.history.Op') return undefined;
  const [index, time, type, process, f, value, rest] = parts as [
    Json,
    Json,
    Json,
    Json,
    Json,
    Json,
    Json,
  ];
  return { ...(isObject(rest) ? rest : {}), index, time, type, process, f, value };
}
