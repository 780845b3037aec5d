// Bounds-checked access to a 64-bit, little-endian ELF file of any size. See elf(5).

import { fstatSync, readSync } from 'node:fs';
import { MACHINES, machineOf, PT_LOAD, table } from '../../clock/elf.ts';
import { type AddressRange, type Architecture, UnsupportedProgram } from './types.ts';

interface Extent {
  readonly type: number;
  readonly address: number;
  readonly offset: number;
  readonly size: number;
}

export interface Section extends Extent {
  readonly name: string;
  /** The index of the section with this one's strings or symbols. */
  readonly link: number;
}

interface Segment extends Extent {
  readonly isExecutable: boolean;
}

interface Page {
  readonly bytes: Buffer;
  readonly view: DataView;
}

export interface Relocation {
  /** An index into `.dynsym`, or 0. */
  readonly symbol: number;
  readonly addend: number;
}

const [ET_DYN, PT_INTERP, SHT_RELA, SHT_NOBITS] = [3, 3, 4, 8];
/** The size of a symbol, and of a relocation. */
export const ENTRY_BYTES = 24;
/** A cache of 16 MB. Tables are read mostly in order, so a larger one gains little. */
const [PAGE_BYTES, MAX_PAGES] = [16_384, 1_024];
/** Cached pages overlap by this much, so each number or name lies in one. Longer names are cut. */
const MAX_NAME_BYTES = 2_048;
/** Bounds time and memory. MongoDB, at 300 MB, has 380,000 symbols. */
const MAX_SYMBOLS = 2_000_000;

export function contains(extent: AddressRange, address: number): boolean {
  return address >= extent.address && address < extent.address + extent.size;
}

export class ElfFile {
  readonly architecture: Architecture;
  readonly sections: readonly Section[];
  readonly isSharedLibrary: boolean;
  readonly #path: string;
  readonly #descriptor: number;
  readonly #size: number;
  readonly #loaded: readonly Segment[];
  readonly #pages = new Map<number, Page>();

  constructor(path: string, descriptor: number) {
    this.#path = path;
    this.#descriptor = descriptor;
    const status = fstatSync(descriptor);
    this.#size = status.isFile() ? status.size : 0;
    this.architecture = this.#readArchitecture();
    const segments = table(this.u64(0x20), this.u16(0x38), 56).map((at) => ({
      type: this.u32(at),
      isExecutable: (this.u32(at + 4) & 1) === 1,
      offset: this.u64(at + 8),
      address: this.u64(at + 16),
      size: this.u64(at + 32),
    }));
    this.#loaded = segments.filter(({ type, size }) => type === PT_LOAD && size > 0);
    for (const { offset, size } of this.#loaded) this.#check(offset, size);
    this.isSharedLibrary =
      this.u16(0x10) === ET_DYN && !segments.some(({ type }) => type === PT_INTERP);
    this.sections = this.#readSections();
  }

  refuse(reason: string, remedy: string): never {
    throw new UnsupportedProgram(this.#path, reason, remedy);
  }

  malformed(detail: string): never {
    this.refuse(
      `is truncated or malformed (${detail})`,
      'use a complete build that is not packed or obfuscated',
    );
  }

  checkSymbolCount(count: number): void {
    if (count > MAX_SYMBOLS)
      this.refuse(`has more than ${MAX_SYMBOLS} symbols`, 'use an optimised build');
  }

  section(name: string): Section | undefined {
    return this.sections.find((section) => section.name === name);
  }

  /** Reads past the cache. */
  read(offset: number, size: number): Buffer {
    this.#check(offset, size);
    const bytes = Buffer.allocUnsafe(size);
    if (readSync(this.#descriptor, bytes, 0, size, offset) < size)
      this.malformed('the file became shorter');
    return bytes;
  }

  /** A view of a few bytes in the cache. */
  peek(offset: number, size: number): Buffer {
    const start = offset % PAGE_BYTES;
    return this.#page(offset, size).bytes.subarray(start, start + size);
  }

  u8(offset: number): number {
    return this.#page(offset, 1).view.getUint8(offset % PAGE_BYTES);
  }

  u16(offset: number): number {
    return this.#page(offset, 2).view.getUint16(offset % PAGE_BYTES, true);
  }

  u32(offset: number): number {
    return this.#page(offset, 4).view.getUint32(offset % PAGE_BYTES, true);
  }

  u64(offset: number): number {
    const high = this.u32(offset + 4);
    // Without the multiplication, V8 keeps offsets as integers, which is much faster.
    return high === 0 ? this.u32(offset) : this.u32(offset) + high * 2 ** 32;
  }

  string(offset: number): string {
    const page = this.#page(offset, 1).bytes;
    const start = offset % PAGE_BYTES;
    const end = page.indexOf(0, start);
    return page.toString('utf8', start, Math.min(end < 0 ? Infinity : end, start + MAX_NAME_BYTES));
  }

  /** Undefined unless the whole range lies in one executable segment. */
  offsetOfCode(address: number, size: number): number | undefined {
    const segment = this.#loaded.find((each) => contains(each, address));
    if (!segment?.isExecutable || !contains(segment, address + size - 1)) return undefined;
    return address - segment.address + segment.offset;
  }

  /** The dynamic relocations of the selected addresses. */
  relocations(selects: (address: number) => boolean): ReadonlyMap<number, Relocation> {
    const found = new Map<number, Relocation>();
    for (const { type, address, offset, size } of this.sections) {
      if (type !== SHT_RELA || address === 0) continue;
      for (let at = offset; at + ENTRY_BYTES <= offset + size; at += ENTRY_BYTES) {
        const target = this.u64(at);
        if (selects(target))
          found.set(target, { symbol: this.u32(at + 12), addend: this.u64(at + 16) });
      }
    }
    return found;
  }

  /** Some linkers store zero in a relocated pointer, and its value only in the relocation. */
  pointer(section: Section, offset: number): number {
    const address = offset - section.offset + section.address;
    return this.u64(offset) || (this.relocations((at) => at === address).get(address)?.addend ?? 0);
  }

  dropCache(): void {
    this.#pages.clear();
  }

  #readArchitecture(): Architecture {
    const machine = this.#size < 64 ? null : machineOf(this.read(0, 64));
    if (machine === null) this.refuse('is not an ELF program', 'use a native Linux build');
    const is64BitLittleEndian = this.u8(4) === 2 && this.u8(5) === 1;
    if (is64BitLittleEndian && machine === MACHINES.x64) return 'x86-64';
    if (is64BitLittleEndian && machine === MACHINES.arm64) return 'arm64';
    this.refuse('is built for an unsupported architecture', 'use a build for x86-64 or arm64');
  }

  #readSections(): readonly Section[] {
    const headers = table(this.u64(0x28), this.u16(0x3c), 64);
    const names = headers[this.u16(0x3e)];
    if (names === undefined) return [];
    return headers.map((at) => {
      const [type, offset] = [this.u32(at + 4), this.u64(at + 24)];
      const size = type === SHT_NOBITS ? 0 : this.u64(at + 32);
      if (size > 0) this.#check(offset, size);
      const name = this.string(this.u64(names + 24) + this.u32(at));
      return { name, type, address: this.u64(at + 16), offset, size, link: this.u32(at + 40) };
    });
  }

  #page(offset: number, size: number): Page {
    this.#check(offset, size);
    const index = Math.floor(offset / PAGE_BYTES);
    let page = this.#pages.get(index);
    if (page === undefined) {
      if (this.#pages.size === MAX_PAGES) this.#pages.delete(this.#pages.keys().next().value ?? 0);
      const start = index * PAGE_BYTES;
      const bytes = this.read(start, Math.min(PAGE_BYTES + MAX_NAME_BYTES, this.#size - start));
      page = { bytes, view: new DataView(bytes.buffer, bytes.byteOffset, bytes.length) };
      this.#pages.set(index, page);
    }
    return page;
  }

  #check(offset: number, size: number): void {
    if (offset < 0 || offset + size > this.#size) this.malformed('data lies outside the file');
  }
}
