// The part of the AMQP 1.0 type system that one management request needs. amqplib has only 0-9-1.

export const NULL: Buffer = Buffer.of(0x40);
export const TRUE: Buffer = Buffer.of(0x41);
export const FALSE: Buffer = Buffer.of(0x42);

export const ubyte = (value: number): Buffer => Buffer.of(0x50, value);
export const uint = (value: number): Buffer => Buffer.concat([Buffer.of(0x70), word(value)]);
export const binary = (text: string): Buffer => sized(0xb0, Buffer.from(text));
export const string = (text: string): Buffer => sized(0xb1, Buffer.from(text));
export const symbol = (text: string): Buffer => sized(0xb3, Buffer.from(text));
export const map = (...items: Buffer[]): Buffer => sized(0xd1, word(items.length), ...items);

export function described(code: number, value: Buffer): Buffer {
  return Buffer.concat([Buffer.of(0, 0x53, code), value]);
}

export function composite(code: number, ...fields: Buffer[]): Buffer {
  return described(code, sized(0xd0, word(fields.length), ...fields));
}

/** A frame on channel 0. */
export function frame(type: 'amqp' | 'sasl', ...parts: Buffer[]): Buffer {
  const rest = Buffer.concat([Buffer.of(2, Number(type === 'sasl'), 0, 0), ...parts]);
  return Buffer.concat([word(rest.length + 4), rest]);
}

function sized(code: number, ...parts: Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  return Buffer.concat([Buffer.of(code), word(body.length), body]);
}

function word(value: number): Buffer {
  return Buffer.of(value >>> 24, value >>> 16, value >>> 8, value);
}

/** By the high four bits of a type's code, from 4: the width of the value, or from 0xa that of its size. */
const WIDTHS = [0, 1, 2, 4, 8, 16, 1, 4, 1, 4, 1, 4];

/**
 * Decodes strings, single bytes, lists and maps; any other value becomes null. A described value
 * becomes `{ code, value }`.
 */
export function decode(bytes: Buffer): unknown[] {
  let offset = 0;
  function next(): unknown {
    const code = bytes.readUInt8(offset++);
    if (code === 0) return { code: next(), value: next() };
    const width = WIDTHS[(code >> 4) - 4];
    if (width === undefined) throw new Error(`expected an AMQP type, got ${code}`);
    const start = offset;
    offset += width;
    if (code < 0xa0) return width === 1 ? bytes[start] : null;
    offset += bytes.readUIntBE(start, width);
    if (code < 0xc0) return bytes.toString('utf8', start + width, offset);
    if (code >= 0xe0) return null;
    const items = decode(bytes.subarray(start + 2 * width, offset));
    if (code % 2 === 0) return items;
    return Object.fromEntries(
      items.flatMap((key, index) => (index % 2 === 0 ? [[key, items[index + 1]]] : [])),
    );
  }
  const values: unknown[] = [];
  while (offset < bytes.length) values.push(next());
  return values;
}

/** Yields the body of each frame, and skips protocol headers. */
export async function* framesOf(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let rest = Buffer.alloc(0);
  for await (const chunk of chunks) {
    rest = Buffer.concat([rest, chunk]);
    while (rest.length >= 8) {
      const size = rest.toString('latin1', 0, 4) === 'AMQP' ? 8 : rest.readUInt32BE();
      if (size < 8) throw new Error(`expected an AMQP frame, got one of ${size} bytes`);
      if (rest.length < size) break;
      if (size > 8) yield rest.subarray(rest.readUInt8(4) * 4, size);
      rest = rest.subarray(size);
    }
  }
}
