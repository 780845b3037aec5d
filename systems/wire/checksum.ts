// CRC-32 (IEEE 802.3, reflected), over the UTF-16 units of a text, low byte first. It finds every
// single flipped bit and every burst of up to 32 bits.

/** Four tables of 256: for a byte that has none, one, two or three more behind it in a word. */
const TABLES = makeTables();
const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

/** Eight lowercase hexadecimal digits. */
export function checksum(text: string): string {
  const crc = crcOf(text);
  // `toString(16)` of so large a number takes longer than the sum itself.
  return `${HEX[crc >>> 24]}${HEX[(crc >>> 16) & 0xff]}${HEX[(crc >>> 8) & 0xff]}${HEX[crc & 0xff]}`;
}

/** One of so many places, from 0 on: always the same for a name, and about as many for each. */
export function placeOf(name: string, places: number): number {
  return (crcOf(name) >>> 0) % places;
}

/** Four characters at a time for as long as they are ASCII (Kounavis and Berry 2005). */
function crcOf(text: string): number {
  const table = TABLES;
  let crc = ~0;
  let i = 0;
  for (; i + 4 <= text.length; i += 4) {
    const a = text.charCodeAt(i);
    const b = text.charCodeAt(i + 1);
    const c = text.charCodeAt(i + 2);
    const d = text.charCodeAt(i + 3);
    if ((a | b | c | d) > 0x7f) break;
    crc =
      (table[768 + ((crc ^ a) & 0xff)] as number) ^
      (table[512 + (((crc >>> 8) ^ b) & 0xff)] as number) ^
      (table[256 + (((crc >>> 16) ^ c) & 0xff)] as number) ^
      (table[(crc >>> 24) ^ d] as number);
  }
  for (; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    crc = (crc >>> 8) ^ (table[(crc ^ unit) & 0xff] as number);
    if (unit > 0x7f) crc = (crc >>> 8) ^ (table[(crc ^ (unit >>> 8)) & 0xff] as number);
  }
  return ~crc;
}

function makeTables(): Int32Array {
  const table = new Int32Array(4 * 256);
  for (let byte = 0; byte < 256; byte++) {
    let crc = byte;
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0xedb88320 : crc >>> 1;
    table[byte] = crc;
  }
  for (let place = 256; place < table.length; place++) {
    const crc = table[place - 256] as number;
    table[place] = (crc >>> 8) ^ (table[crc & 0xff] as number);
  }
  return table;
}
