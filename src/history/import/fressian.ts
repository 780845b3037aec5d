// Reads Fressian, the binary notation in which Jepsen stores its tests, as JSON values in the way
// that edn.ts has them: keywords are strings, sets sorted arrays, keys of maps strings. What has a
// tag of its own is given to who knows the tag. Written after the table of codes of
// https://github.com/Datomic/fressian.

import { expandedBytesMax } from '../../base/input/limits.ts';
import type { Json } from '../../base/json.ts';
import { keyName, sorted } from './edn.ts';
import { decimalOf, isExact } from './exact-numbers.ts';

/** What is wrong with Fressian data. */
export class FressianError extends Error {
  override readonly name = 'FressianError';
}

/** Makes a value of the parts behind a tag; `undefined` for a tag that it does not know. */
export type TagReader = (tag: string, parts: readonly Json[]) => Json | undefined;

/** Tags that have a code, with how many parts they have. */
const TAGS: ReadonlyMap<number, readonly [string, number]> = new Map([
  [0xc0, ['map', 1]],
  [0xc1, ['set', 1]],
  [0xc3, ['uuid', 1]],
  [0xc4, ['regex', 1]],
  [0xc5, ['uri', 1]],
  [0xc6, ['bigint', 1]],
  [0xc7, ['bigdec', 2]],
  [0xc8, ['inst', 1]],
  [0xc9, ['sym', 2]],
  [0xca, ['key', 2]],
]);

/**
 * Whole numbers in few bytes: the first code, the code for zero, and how many bytes follow. The
 * distance of the code from zero is the highest byte.
 */
const PACKED = [
  [0x7c, 0x7e, 6],
  [0x78, 0x7a, 5],
  [0x74, 0x76, 4],
  [0x70, 0x72, 3],
  [0x60, 0x68, 2],
  [0x40, 0x50, 1],
] as const;

const DEPTH_MAX = 512;
const END = 0xfd;

export class FressianReader {
  readonly #bytes: Buffer;
  readonly #readTag: TagReader;
  #at = 0;
  #depth = 0;
  /** The bytes that each cached object would take without references. */
  readonly #cachedBytes: number[] = [];
  #referencedBytes = 0;
  readonly #referencedBytesMax: number;
  /** Objects that are referred to later, and tags with their number of parts. */
  #cached: Json[] = [];
  #structs: (readonly [string, number])[] = [];

  constructor(bytes: Buffer, readTag: TagReader) {
    this.#bytes = bytes;
    this.#readTag = readTag;
    this.#referencedBytesMax = expandedBytesMax(bytes.length);
  }

  get hasMore(): boolean {
    return this.#at < this.#bytes.length;
  }

  /** The next value. Throws `FressianError`. */
  value(): Json {
    if (++this.#depth > DEPTH_MAX) throw new FressianError('nested too deeply');
    const value = this.#valueOf(this.#byte());
    this.#depth--;
    return value;
  }

  #valueOf(code: number): Json {
    if (code < 0x80 || code === 0xff || code === 0xf8) return this.#whole(code);
    if (code < 0xa0) return this.#cachedAt(code - 0x80);
    if (code < 0xb0) return this.#struct(this.#structs[code - 0xa0]);
    // Arrays of longs, doubles, booleans, ints, floats and objects.
    if (code <= 0xb5) return this.#list(this.#count());
    const tag = TAGS.get(code);
    if (tag !== undefined) return this.#struct(tag);
    if (code >= 0xd0 && code <= 0xd9) return this.#binary(code);
    if (code >= 0xda && code <= 0xe3) return this.#text(code);
    if (code >= 0xe4 && code < 0xec) return this.#list(code - 0xe4);
    return this.#rest(code);
  }

  #rest(code: number): Json {
    switch (code) {
      case 0xcc:
        return this.#cachedAt(this.#count());
      case 0xcd:
        return this.#cache();
      case 0xec:
        return this.#list(this.#count());
      case 0xed:
      case 0xee:
        return this.#openList();
      case 0xef: {
        const struct = [scalarText(this.value()), this.#count()] as const;
        this.#structs.push(struct);
        return this.#struct(struct);
      }
      case 0xf0:
        return this.#struct(this.#structs[this.#count()]);
      case 0xf5:
        return true;
      case 0xf6:
        return false;
      case 0xf7:
        return null;
      case 0xf9:
        return finite(this.#take(4).readFloatBE());
      case 0xfa:
        return finite(this.#take(8).readDoubleBE());
      case 0xfb:
        return 0;
      case 0xfc:
        return 1;
      case 0xfe:
        this.#cached = [];
        this.#structs = [];
        return this.value();
      default:
        throw new FressianError(`unknown code ${code} at byte ${this.#at - 1}`);
    }
  }

  #byte(): number {
    const byte = this.#bytes[this.#at++];
    if (byte === undefined) throw new FressianError('unexpected end of data in a value');
    return byte;
  }

  #take(length: number): Buffer {
    const end = this.#at + length;
    if (length < 0 || end > this.#bytes.length) {
      throw new FressianError('unexpected end of data in a value');
    }
    const taken = this.#bytes.subarray(this.#at, end);
    this.#at = end;
    return taken;
  }

  /** A whole number; its digits where a double would round it. */
  #whole(code: number): number | string {
    if (code < 0x40) return code;
    if (code === 0xff) return -1;
    if (code === 0xf8) return exactly(this.#take(8).readBigInt64BE());
    const packed = PACKED.find(([first]) => code >= first);
    const [, zero, length] = packed as (typeof PACKED)[number];
    return (code - zero) * 2 ** (8 * length) + this.#take(length).readUIntBE(0, length);
  }

  #count(): number {
    const count = this.value();
    if (typeof count === 'number' && count >= 0 && Number.isInteger(count)) return count;
    throw new FressianError(`expected a length before byte ${this.#at}`);
  }

  #cachedAt(index: number): Json {
    const value = this.#cached[index];
    if (value === undefined) throw new FressianError(`unknown cache index ${index}`);
    this.#referencedBytes += this.#cachedBytes[index] ?? 0;
    if (this.#referencedBytes > this.#referencedBytesMax) {
      throw new FressianError(
        `cache references exceed the limit of ${this.#referencedBytesMax / 2 ** 20} MiB`,
      );
    }
    return value;
  }

  #cache(): Json {
    const index = this.#cached.push(null) - 1;
    const start = this.#at + this.#referencedBytes;
    const value = this.value();
    this.#cached[index] = value;
    this.#cachedBytes[index] = this.#at + this.#referencedBytes - start;
    return value;
  }

  #list(length: number): Json[] {
    const items: Json[] = [];
    for (let at = 0; at < length; at++) items.push(this.value());
    return items;
  }

  /** A list whose length was not known when it began. */
  #openList(): Json[] {
    const items: Json[] = [];
    while (this.hasMore) {
      const code = this.#byte();
      if (code === END) break;
      this.#at--;
      items.push(this.value());
    }
    return items;
  }

  /** Text comes in one piece, or in several of which all but the last have a code of their own. */
  #text(code: number): string {
    let text = '';
    let next = code;
    for (; next === 0xe2; next = this.#byte()) text += decodeString(this.#take(this.#count()));
    const length = next === 0xe3 ? this.#count() : next - 0xda;
    return text + decodeString(this.#take(length));
  }

  /** Bytes likewise; as digits in base 16. */
  #binary(code: number): string {
    let text = '';
    let next = code;
    for (; next === 0xd8; next = this.#byte()) text += this.#take(this.#count()).toString('hex');
    const length = next === 0xd9 ? this.#count() : next - 0xd0;
    return text + this.#take(length).toString('hex');
  }

  #struct(struct: readonly [string, number] | undefined): Json {
    if (struct === undefined) throw new FressianError('a value has an undefined struct tag');
    const [tag, count] = struct;
    const parts = this.#list(count);
    return this.#readTag(tag, parts) ?? plainValue(tag, parts);
  }
}

/** What the tags mean that every Clojure program uses. Of any other the first part is kept. */
function plainValue(tag: string, parts: readonly Json[]): Json {
  const [first = null, second = null] = parts;
  switch (tag) {
    case 'key':
    case 'sym':
      return first === null ? second : `${scalarText(first)}/${scalarText(second)}`;
    case 'map':
      return mapOf(itemsOf(first));
    case 'set':
    case 'persistent-hash-set':
    case 'persistent-sorted-set':
      return sorted(itemsOf(first ?? []));
    case 'bigint':
      return exactly(integerOf(first));
    case 'bigdec':
      if (!Number.isSafeInteger(second)) throw new FressianError('expected the scale of a decimal');
      return decimalOf(`${integerOf(first)}e${-Number(second)}`);
    case 'ratio':
      return `${scalarText(first)}/${scalarText(second)}`;
    case 'map-entry':
    case 'record':
      return [first, second];
    default:
      return first;
  }
}

/** Fressian encodes each half of a surrogate pair in three bytes, which UTF-8 forbids. */
function decodeString(bytes: Buffer): string {
  let text = '';
  let from = 0;
  for (
    let at = bytes.indexOf(0xed);
    at >= 0 && at + 2 < bytes.length;
    at = bytes.indexOf(0xed, from)
  ) {
    const unit =
      0xd000 | ((bytes.readUInt8(at + 1) & 0x3f) << 6) | (bytes.readUInt8(at + 2) & 0x3f);
    text += bytes.toString('utf8', from, at) + String.fromCharCode(unit);
    from = at + 3;
  }
  return text + bytes.toString('utf8', from);
}

function scalarText(part: Json): string {
  if (typeof part === 'string' || typeof part === 'number') return String(part);
  throw new FressianError('expected a name or a number in a tagged value');
}

function itemsOf(part: Json): readonly Json[] {
  if (Array.isArray(part)) return part;
  throw new FressianError('expected a list in a map or a set');
}

/** `part` has the bytes of a two's complement number, in base 16. */
function integerOf(part: Json): bigint {
  if (typeof part !== 'string' || /[^\da-f]/.test(part)) {
    throw new FressianError('expected bytes in a big number');
  }
  return BigInt.asIntN(4 * part.length, BigInt(`0x0${part}`));
}

function mapOf(items: readonly Json[]): Json {
  const entries: [string, Json][] = [];
  for (let at = 0; at + 1 < items.length; at += 2) {
    const name = keyName(items[at] as Json);
    if (name === null) throw new FressianError('keys are nested too deeply');
    entries.push([name, items[at + 1] as Json]);
  }
  return Object.fromEntries(entries);
}

function exactly(value: bigint): number | string {
  const digits = String(value);
  return isExact(digits) ? Number(value) : digits;
}

function finite(value: number): number | string {
  return Number.isFinite(value) ? value : String(value);
}
