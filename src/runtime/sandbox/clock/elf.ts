// Reads 64-bit, little-endian shared libraries that are linked at address 0. See elf(5).

import { UnsupportedVdso } from './instruction-set.ts';

export interface Library {
  /** The end of the first loaded segment, which is the only one of a vDSO. */
  readonly end: number;
  readonly symbols: ReadonlyMap<string, number>;
}

export const MACHINES = { x64: 62, arm64: 183 } as const;
/** The part of the header that `machineOf` reads. */
export const HEADER_BYTES = 20;

export const PT_LOAD = 1;
const PT_DYNAMIC = 2;
const [DT_HASH, DT_STRTAB, DT_SYMTAB, DT_GNU_HASH] = [4, 5, 6, 0x6ffffef5];

/** Null if this is not an ELF file. */
export function machineOf(header: Buffer): number | null {
  return header.toString('latin1', 0, 4) === '\x7fELF' ? header.readUInt16LE(18) : null;
}

/** Throws an `UnsupportedVdso`. */
export function readLibrary(image: Buffer): Library {
  const word = (at: number): number =>
    at + 4 <= image.length ? image.readUInt32LE(at) : unreadable();
  const entryOf = (entries: readonly number[], type: number): number =>
    entries.find((entry) => word(entry) === type) ?? unreadable();
  const segments = table(word(0x20), word(0x38) & 0xffff, 56);
  const dynamic = entryOf(segments, PT_DYNAMIC);
  const tags = table(word(dynamic + 8), word(dynamic + 32) / 16, 16);
  const addressOf = (tag: number): number => word(entryOf(tags, tag) + 8);
  const count = tags.some((tag) => word(tag) === DT_HASH)
    ? word(addressOf(DT_HASH) + 4)
    : countGnuSymbols(addressOf(DT_GNU_HASH), word);
  const names = addressOf(DT_STRTAB);
  const symbols = table(addressOf(DT_SYMTAB), count, 24).map((symbol) => {
    const name = names + word(symbol);
    return [image.toString('latin1', name, image.indexOf(0, name)), word(symbol + 8)] as const;
  });
  return { end: word(entryOf(segments, PT_LOAD) + 40), symbols: new Map(symbols) };
}

/** A GNU hash table has no count. The last symbol ends the last chain, and has an odd entry. */
function countGnuSymbols(start: number, word: (at: number) => number): number {
  const [bucketCount, firstHashed, filterWords] = [word(start), word(start + 4), word(start + 8)];
  const buckets = start + 16 + 8 * filterWords;
  const chains = buckets + 4 * bucketCount;
  let last = Math.max(...table(buckets, bucketCount, 4).map(word));
  if (last < firstHashed) return firstHashed;
  while (word(chains + 4 * (last - firstHashed)) % 2 === 0) last++;
  return last + 1;
}

/** The offsets of the entries of a table. */
export function table(start: number, length: number, entryBytes: number): readonly number[] {
  return Array.from({ length }, (_, index) => start + index * entryBytes);
}

function unreadable(): never {
  throw new UnsupportedVdso('the symbols of the time functions cannot be read');
}
