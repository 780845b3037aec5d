// CRC-32 (IEEE 802.3, reflected), over the UTF-16 units of a text, low byte first. It finds every
// single flipped bit and every burst of up to 32 bits.

const TABLE = makeTable();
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

function crcOf(text: string): number {
  const table = TABLE;
  let crc = ~0;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    crc = (crc >>> 8) ^ (table[(crc ^ unit) & 0xff] as number);
    if (unit > 0x7f) crc = (crc >>> 8) ^ (table[(crc ^ (unit >>> 8)) & 0xff] as number);
  }
  return ~crc;
}

function makeTable(): Int32Array {
  const table = new Int32Array(256);
  for (let byte = 0; byte < 256; byte++) {
    let crc = byte;
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0xedb88320 : crc >>> 1;
    table[byte] = crc;
  }
  return table;
}
