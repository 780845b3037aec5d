// Decodes HTTP/2's compressed headers (RFC 7541). Node.js does not expose its decoder.

import { giveUp } from './parser.ts';

type Field = readonly [name: string, value: string];

/** Appendix A. */
const STATIC_TABLE: readonly Field[] = `:authority :method=GET :method=POST :path=/
  :path=/index.html :scheme=http :scheme=https :status=200 :status=204 :status=206 :status=304
  :status=400 :status=404 :status=500 accept-charset accept-encoding=gzip,deflate accept-language
  accept-ranges accept access-control-allow-origin age allow authorization cache-control
  content-disposition content-encoding content-language content-length content-location
  content-range content-type cookie date etag expect expires from host if-match if-modified-since
  if-none-match if-range if-unmodified-since last-modified link location max-forwards
  proxy-authenticate proxy-authorization range referer refresh retry-after server set-cookie
  strict-transport-security transfer-encoding user-agent vary via www-authenticate`
  .split(/\s+/)
  .map((entry) => {
    const [name = '', value = ''] = entry.split('=');
    return [name, value.replace(',', ', ')];
  });
/** Appendix B: the length of each byte's code, in base 36. The code is canonical. */
const CODE_LENGTHS =
  'dnsssssssoussussssssssusssssssss6aacd68baa8b8666555666666678f6ca' +
  'd67777777777777777777777878djde6f56565666577666567655677777fbeds' +
  'kmkkmmmnmnnnnnonoomnonnnnlmnmnnomlkmmnnlnmmolmnnllmlnmnnkmmmnmmn' +
  'qqkjmnmpqqqrrqopjlqrrqrollqqsrrrkoklmllnmmppooqnqrqqrrrrrsrrrrrq';
/** By the code with a 1 before it, which marks its length. */
const SYMBOLS: ReadonlyMap<number, string> = huffmanSymbols();
/** Indexes count from the newest entry, so keeping more entries than the sender does is harmless. */
const ENTRIES_MAX = 2_048;

/** Must get all header blocks of one direction, in order. */
export class HeaderDecoder {
  readonly #dynamic: Field[] = [];

  decode(block: Buffer): Map<string, string> {
    const headers = new Map<string, string>();
    const reader = new BlockReader(block);
    while (reader.at < block.length) {
      const first = block.readUInt8(reader.at);
      const isSizeUpdate = first >> 5 === 1;
      if (first & 0x80) headers.set(...this.#field(reader.integer(7)));
      else if (isSizeUpdate) reader.integer(5);
      else {
        const isAdded = (first & 0x40) !== 0;
        const index = reader.integer(isAdded ? 6 : 4);
        const field: Field = [index === 0 ? reader.text() : this.#field(index)[0], reader.text()];
        headers.set(...field);
        if (isAdded && this.#dynamic.unshift(field) > ENTRIES_MAX) this.#dynamic.pop();
      }
    }
    return headers;
  }

  #field(index: number): Field {
    return (
      STATIC_TABLE[index - 1] ??
      this.#dynamic[index - 1 - STATIC_TABLE.length] ??
      giveUp('unknown header index')
    );
  }
}

/** Leaves the receiver's table unchanged. Names and values must be shorter than 127 bytes. */
export function encodeHeaders(headers: Readonly<Record<string, string>>): Buffer {
  const sized = (text: string): string => String.fromCharCode(text.length) + text;
  const fields = Object.entries(headers).map(([name, value]) => `\0${sized(name)}${sized(value)}`);
  return Buffer.from(fields.join(''), 'latin1');
}

class BlockReader {
  readonly #block: Buffer;
  at = 0;

  constructor(block: Buffer) {
    this.#block = block;
  }

  integer(prefixBits: number): number {
    const mask = 2 ** prefixBits - 1;
    let value = this.#block.readUInt8(this.at++) & mask;
    for (let scale = 1, continues = value === mask; continues; scale *= 128) {
      const byte = this.#block.readUInt8(this.at++);
      value += (byte & 0x7f) * scale;
      continues = byte >= 0x80;
    }
    return value;
  }

  text(): string {
    const isHuffman = this.#block.readUInt8(this.at) >= 0x80;
    const length = this.integer(7);
    const bytes = this.#block.subarray(this.at, this.at + length);
    if (bytes.length !== length) giveUp('truncated header');
    this.at += length;
    return isHuffman ? decodeHuffman(bytes) : bytes.toString('latin1');
  }
}

function decodeHuffman(bytes: Buffer): string {
  let [text, code] = ['', 1];
  for (const byte of bytes) {
    for (let bit = 7; bit >= 0; bit--) {
      code = code * 2 + ((byte >> bit) & 1);
      const symbol = SYMBOLS.get(code);
      if (symbol !== undefined) [text, code] = [text + symbol, 1];
    }
  }
  return text;
}

function huffmanSymbols(): Map<number, string> {
  const symbols = new Map<number, string>();
  for (let length = 1, code = 2; length <= 30; length++, code *= 2) {
    for (const { index } of CODE_LENGTHS.matchAll(new RegExp(length.toString(36), 'g')))
      symbols.set(code++, String.fromCharCode(index));
  }
  return symbols;
}
