// Decodes the control flow and atomic instructions of arm64. See the Arm ARM, chapter C4.

import type { Decoder, Instruction } from './types.ts';

interface Encoding {
  readonly mask: number;
  readonly value: number;
  readonly kind: Instruction['kind'];
  /** The lowest bit and the width of a displacement in words. */
  readonly displacement?: readonly [number, number];
}

const ENCODINGS: readonly Encoding[] = [
  { mask: 0xfc000000, value: 0x94000000, kind: 'call', displacement: [0, 26] }, // BL
  { mask: 0xfc000000, value: 0x14000000, kind: 'jump', displacement: [0, 26] }, // B
  { mask: 0xff000000, value: 0x54000000, kind: 'jump', displacement: [5, 19] }, // B.cond
  { mask: 0x7e000000, value: 0x34000000, kind: 'jump', displacement: [5, 19] }, // CBZ, CBNZ
  { mask: 0x7e000000, value: 0x36000000, kind: 'jump', displacement: [5, 14] }, // TBZ, TBNZ
  { mask: 0x3b000000, value: 0x18000000, kind: 'other', displacement: [5, 19] }, // LDR (literal)
  { mask: 0xfefff000, value: 0xd63f0000, kind: 'call' }, // BLR, BLRAA
  { mask: 0x3fa07c00, value: 0x08a07c00, kind: 'atomic' }, // CAS
  { mask: 0xbfa07c00, value: 0x08207c00, kind: 'atomic' }, // CASP
  { mask: 0x3f208c00, value: 0x38200000, kind: 'atomic' }, // LDADD, LDSET, ...
  { mask: 0x3f20fc00, value: 0x38208000, kind: 'atomic' }, // SWP
  { mask: 0x3fe08000, value: 0x08808000, kind: 'atomic' }, // STLR
  { mask: 0x3fc00000, value: 0x08400000, kind: 'load-exclusive' },
  { mask: 0x3fc00000, value: 0x08000000, kind: 'store-exclusive' },
];
const BTI_C = 0xd503245f;

export const arm64: Decoder = {
  decode(code: Buffer, offset: number, address: number): Instruction | null {
    const length = 4;
    if (offset + length > code.length || address % length !== 0) return null;
    const word = code.readUInt32LE(offset);
    const encoding = ENCODINGS.find(({ mask, value }) => (word & mask) >>> 0 === value);
    const kind = encoding?.kind ?? 'other';
    if (encoding?.displacement === undefined) return { length, kind };
    const target = address + offset + length * signed(word, ...encoding.displacement);
    return kind === 'other' ? { length, kind, operand: target } : { length, kind, target };
  },

  /** A stub begins with `adrp x16, page` and `ldr x17, [x16, offset]`. */
  pointerOfStub(code: Buffer, address: number): number | undefined {
    const start = code.readUInt32LE(0) === BTI_C ? 4 : 0;
    const [page, load] = [code.readUInt32LE(start), code.readUInt32LE(start + 4)];
    if ((page & 0x9f00001f) >>> 0 !== 0x90000010) return undefined;
    const pages = signed(page, 5, 19) * 4 + ((page >>> 29) & 3);
    return (Math.floor((address + start) / 4096) + pages) * 4096 + ((load >>> 10) & 0xfff) * 8;
  },
};

function signed(word: number, lowest: number, width: number): number {
  return (word << (32 - lowest - width)) >> (32 - width);
}
